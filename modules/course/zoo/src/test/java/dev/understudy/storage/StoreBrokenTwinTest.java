package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.zoo.storage.HalfSnapshotTaken;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** StoreRotTest shows that the real store passes. LessonsBrokenTwinTest hunts all twins by chaos. */
class StoreBrokenTwinTest {
  @Test
  @DisplayName("S3: trusting the name of a snapshot opens an incomplete one")
  void halfSnapshotTaken() {
    assertThatThrownBy(() -> new SnapshotRot(new HalfSnapshotTaken()).cutEverywhere())
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("S3: snap-0000000000000010.snap cut at byte");
  }
}
