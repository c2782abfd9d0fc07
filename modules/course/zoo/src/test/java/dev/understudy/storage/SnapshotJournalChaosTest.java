package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.zoo.storage.CutBeforeSnapshot;
import dev.understudy.zoo.storage.HalfSnapshotTaken;
import dev.understudy.zoo.storage.SnapshotBeforeJournal;
import dev.understudy.zoo.storage.SnapshotJournalChaos;
import dev.understudy.zoo.storage.SnapshotNotSynced;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SnapshotJournalChaosTest {
  private static final int SEEDS = 500;
  private static final int OFTEN = 50;

  @Test
  @DisplayName("W1, W5, W6, S1 to S4: a snapshot and the journal after it equal what was appended")
  void chaos() {
    Map<SnapshotJournalChaos.Seen, Integer> seen = new EnumMap<>(SnapshotJournalChaos.Seen.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      SnapshotJournalChaos.run(new StoreTwin() {}, seed, seen);
    }
    assertThat(seen).containsOnlyKeys(SnapshotJournalChaos.Seen.values());
    assertThat(seen.values()).as("%s", seen).allMatch(times -> times > OFTEN);
  }

  private static void isCaught(StoreTwin twin, String how) {
    assertThatThrownBy(() -> {
          for (long seed = 0; seed < SEEDS; seed++) {
            SnapshotJournalChaos.run(twin, seed, new EnumMap<>(SnapshotJournalChaos.Seen.class));
          }
        })
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("seed ")
        .hasMessageContaining(how);
  }

  @Test
  @DisplayName("S2: truncating the journal before the snapshot is written loses both in a crash")
  void cutBeforeSnapshot() {
    isCaught(new CutBeforeSnapshot(), "S2");
  }

  @Test
  @DisplayName("S2: truncating the journal before the snapshot is synced loses both in a crash")
  void snapshotNotSynced() {
    isCaught(new SnapshotNotSynced(), "S");
  }

  @Test
  @DisplayName("S3: trusting the name of a snapshot accepts a damaged one")
  void halfSnapshotTaken() {
    isCaught(new HalfSnapshotTaken(), "S");
  }

  @Test
  @DisplayName("S4: a snapshot without an earlier flush may contain records that the journal loses")
  void snapshotBeforeJournal() {
    isCaught(new SnapshotBeforeJournal(), "S4");
  }
}
