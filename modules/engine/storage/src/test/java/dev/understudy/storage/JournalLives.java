package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.storage.internal.SlowSyncs;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A journal on a slow disk that follows a list of steps, and may lose power after any of them. */
final class JournalLives {

  /** The next event at the journal or its disk. */
  sealed interface Step {
    record Append(Buffer record) implements Step {}

    record Flush() implements Step {}

    record SyncEnds() implements Step {}

    record SyncFails() implements Step {}
  }

  /** The steps before a power failure, and its effect. {@code seed} is the seed of the disk. */
  record Life(List<Step> steps, int segmentBytes, UnsyncedLoss loss, long seed) {}

  private final JournalTwin journal;
  private final WriteAheadLog.Options options;
  private final SlowSyncs syncs = new SlowSyncs();
  private final SimulatedDisk disk;
  private final List<Buffer> appended = new ArrayList<>();
  private WriteAheadLog log;
  private long promised;

  private JournalLives(JournalTwin journal, Life life) {
    this.journal = journal;
    this.options = new WriteAheadLog.Options(life.segmentBytes(), 1 << 20);
    this.disk = new SimulatedDisk(new Random(life.seed()), syncs::delay);
    this.log = open().log();
    disk.unsyncedLoss(life.loss());
  }

  /**
   * W1 and W3: cuts the power after each step in turn, once per run, and checks what is recovered.
   */
  static void cutAfterEachStep(JournalTwin journal, Life life) {
    for (int steps = 0; steps <= life.steps().size(); steps++) {
      JournalLives lives = new JournalLives(journal, life);
      life.steps().subList(0, steps).forEach(lives::take);
      lives.cutThePower();
      lives.goOn();
    }
  }

  private Recovered open() {
    return syncs.finish(journal.open(disk, options));
  }

  private void take(Step step) {
    if (step instanceof Step.Append append) {
      append(append.record());
    } else if (step instanceof Step.Flush) {
      long covered = log.lastLsn();
      log.flush().onSuccess(done -> promised = Math.max(promised, covered));
    } else if (step instanceof Step.SyncFails) {
      disk.failNextSync();
    } else if (syncs.count() > 0) {
      syncs.end(0);
    }
  }

  private void append(Buffer record) {
    try {
      assertThat(log.append(record)).as("W3: the next number").isEqualTo(appended.size() + 1L);
      appended.add(record);
    } catch (SyncFailedException refused) {
      assertThat(log.flush().failed()).as("W5: a flush after a refused append").isTrue();
    }
  }

  private void cutThePower() {
    disk.syncDirectory(); // absorbs a failure that is still to come
    disk.crash();
    syncs.clear();
    Recovered recovered = open();
    int found = recovered.records().size();
    assertThat(appended.subList(0, Math.min(found, appended.size())))
        .as("W1: nothing was invented")
        .isEqualTo(recovered.records());
    assertThat((long) found)
        .as("W1: everything that was flushed is there")
        .isGreaterThanOrEqualTo(promised);
    log = recovered.log();
    appended.subList(found, appended.size()).clear();
  }

  /** Checks W1 also for a recovered journal, which continues after the records found. */
  private void goOn() {
    append(Buffer.buffer("one more"));
    syncs.finish(log.flush());
    disk.unsyncedLoss(UnsyncedLoss.ALL);
    disk.crash();
    syncs.clear();
    assertThat(open().records()).as("W1: recovered, appended, recovered").isEqualTo(appended);
  }
}
