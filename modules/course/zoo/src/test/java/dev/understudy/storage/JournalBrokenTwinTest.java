package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.zoo.storage.CorruptMiddleCut;
import dev.understudy.zoo.storage.JournalStep.Append;
import dev.understudy.zoo.storage.JournalStep.Crash;
import dev.understudy.zoo.storage.RecoveredNotSynced;
import dev.understudy.zoo.storage.TornTailAccepted;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JournalBrokenTwinTest {
  private static final int SEEDS = 100;

  private static void live(JournalTwin journal) {
    for (long seed = 0; seed < SEEDS; seed++) {
      JournalChaosTest.run(journal, seed);
    }
  }

  private static void isCaught(JournalTwin twin, String how) {
    assertThatThrownBy(() -> live(twin))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("seed ")
        .hasMessageContaining(how);
  }

  @Test
  @DisplayName("The real journal passes the checks that catch its twins")
  void theRealOne() {
    JournalTwin real = new JournalTwin() {};
    live(real);
    tornAfterTheFlush(real);
    assertThat(new JournalRot(real, 10_000).flipEveryBit()).isPositive();
  }

  @Test
  @DisplayName(
      "Z16: accepting a torn tail returns records that were never written, and hides bit rot")
  void tornTailAccepted() {
    isCaught(new TornTailAccepted(), "W2");
    assertThatThrownBy(() -> tornAfterTheFlush(new TornTailAccepted()))
        .hasMessageContaining("was not appended");
  }

  /** A power failure that tears only the write in progress. */
  private static void tornAfterTheFlush(JournalTwin journal) {
    for (int chance = 0; chance < SEEDS; chance++) {
      JournalChaosTest.run(
          journal,
          List.of(new Append(60), new Append(60), new Crash(UnsyncedLoss.TORN, -1, chance)));
    }
  }

  @Test
  @DisplayName("Z16: truncating at damage in the middle silently loses acknowledged records")
  void corruptMiddleCut() {
    JournalRot rot = new JournalRot(new CorruptMiddleCut(), 10_000);
    assertThatThrownBy(rot::flipEveryBit)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("W2: bit 0 of wal-0000000000000001.log");
  }

  /**
   * A process is killed with records in the page cache. The next one opens the journal, and then
   * the power fails.
   */
  private static void recoverTwice(JournalTwin journal) {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    WriteAheadLog.Options options = new WriteAheadLog.Options(100, 64);
    WriteAheadLog killed = journal.open(disk, options).result().log();
    for (int i = 0; i < 5; i++) {
      killed.append(Buffer.buffer("record " + i));
    }
    List<Buffer> first = journal.open(disk, options).result().records();
    assertThat(first).hasSize(5);
    disk.crash();
    assertThat(journal.open(disk, options).result().records())
        .as("W6: recovered once, and again after a power failure")
        .isEqualTo(first);
  }

  @Test
  @DisplayName(
      "W6: recovering records that are only in the page cache loses them in a power failure")
  void recoveredNotSynced() {
    recoverTwice(new JournalTwin() {});
    assertThatThrownBy(() -> recoverTwice(new RecoveredNotSynced()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("W6");
  }
}
