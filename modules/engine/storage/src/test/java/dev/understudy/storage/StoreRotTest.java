package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreRotTest {
  private final SnapshotRot rot = new SnapshotRot(new StoreTwin() {});

  @Test
  @DisplayName("The store under test has two snapshots, and a journal without its first records")
  void prepared() {
    assertThat(rot.files())
        .contains("snap-0000000000000008.snap", "snap-0000000000000010.snap", "system.json")
        .doesNotContain("wal-0000000000000001.log")
        .hasSizeGreaterThan(7);
  }

  @Test
  @Tag("thorough")
  @DisplayName("S3, W2: no single flipped bit in any file changes the data of a store")
  void flipEveryBit() {
    assertThat(rot.flipEveryBit()).isGreaterThan(10_000);
  }

  @Test
  @DisplayName(
      "S3, W2: a store with one file truncated at any byte has the same data, or refuses to open")
  void cutEverywhere() {
    assertThat(rot.cutEverywhere()).isGreaterThan(1500);
  }
}
