package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncFailedException;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.SlowSyncs;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A node's journal with failed syncs, restarts of the process, and power cuts that lose unsynced
 * changes out of order.
 */
class WalJournalRestartChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 300);
  private static final int STEPS = 200;
  private static final DurableStore.Options SMALL =
      new DurableStore.Options(new WriteAheadLog.Options(400, 1000), 600);
  private static final AsideSeries SERIES = new AsideSeries("series");

  private enum Seen {
    LOST,
    RESTART_AFTER_A_FAILED_SYNC,
    FOUND_COMPACTED,
    FOUND_ASIDE
  }

  private record Word(long number) {}

  /** What a node has: its words, compacted or not, and the files that must be there with them. */
  private record Memory(List<Word> words, List<SetAside> aside) {}

  /** The run of one seed. Like a node, it writes nothing while a flush is in flight. */
  private static final class Run {
    private final SlowSyncs syncs = new SlowSyncs();
    private final RecordSerializer codec = new RecordSerializer();
    private final Map<String, SetAside> files = new TreeMap<>();
    private final List<Memory> possible = new ArrayList<>(); // from the flushed one to the newest
    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private final Journal journal;
    private final Map<Seen, Integer> seen;
    private Future<Void> flush = Future.succeededFuture();
    private long start;
    private long numbers;

    Run(long seed, Map<Seen, Integer> seen) {
      this.seen = seen;
      this.random = new SplittableRandom(seed);
      this.disk = new SimulatedDisk(random, syncs::delay);
      disk.reorderUnsynced(8 << random.nextInt(5));
      WalJournal plain = new WalJournal(disk, SMALL, codec, WalRules.KEPT, loss -> {});
      this.journal = random.nextBoolean() ? plain : plain.gathering();
      possible.add(new Memory(List.of(), List.of()));
    }

    void play() {
      restart(false);
      for (int i = 0; i < STEPS; i++) {
        int dice = random.nextInt(100);
        if (dice < 6 || flush.failed()) {
          restart(dice < 4);
        } else if (dice < 8) {
          disk.failNextSync();
        } else if (dice < 60 && syncs.count() > 0) {
          syncs.end(random.nextInt(syncs.count()));
        } else if (flush.isComplete()) {
          turn();
        }
      }
      restart(true);
    }

    private Memory newest() {
      return possible.get(possible.size() - 1);
    }

    private void turn() {
      List<Word> words = newest().words();
      if (random.nextInt(4) == 0 && !journal.isCompacting() && start < words.size()) {
        start = random.nextLong(start, words.size()) + 1;
        journal.compact(start, words.subList(0, (int) start));
      }
      if (random.nextInt(4) == 0 && start < words.size()) {
        cut(random.nextInt((int) start, words.size()));
      }
      for (int i = random.nextInt(5); i > 0; i--) {
        List<Word> longer = new ArrayList<>(newest().words());
        Word word = new Word(++numbers);
        longer.add(word);
        possible.add(new Memory(longer, newest().aside()));
        journal.append(word);
      }
      flush = journal
          .flush()
          .onSuccess(done -> possible.subList(0, possible.size() - 1).clear());
    }

    private void cut(int length) {
      List<Word> words = newest().words();
      List<Word> cut = words.subList(length, words.size());
      SetAside aside = AsideFormat.of("cut-" + cut.hashCode() + "-" + cut.size(), cut, codec);
      if (random.nextBoolean()) {
        journal.setAside(aside);
      } else {
        aside = new SetAside(SERIES.file(++numbers), aside.lines());
        journal.setAside(SERIES, numbers, aside.lines().iterator());
      }
      files.put(aside.file(), aside);
      List<SetAside> all = new ArrayList<>(newest().aside());
      all.add(aside);
      possible.add(new Memory(words.subList(0, length), all));
      journal.truncate(length);
    }

    private void restart(boolean cutsPower) {
      count(Seen.RESTART_AFTER_A_FAILED_SYNC, flush.failed() && !cutsPower);
      Journal.Recovered found = open(cutsPower);
      while (found == null) {
        found = open(random.nextBoolean());
      }
      List<Word> words = new ArrayList<>(found.snapshot(Word.class));
      words.addAll(found.log(Word.class));
      List<SetAside> aside = journal.setAside();
      assertThat(aside).as("complete files").allMatch(file -> file.equals(files.get(file.file())));
      assertThat(possible)
          .as("found %s and %s", words, aside)
          .anyMatch(one -> one.words().equals(words) && aside.containsAll(one.aside()));
      count(Seen.LOST, !words.equals(newest().words()));
      count(Seen.FOUND_COMPACTED, found.start() > 0);
      count(Seen.FOUND_ASIDE, !aside.isEmpty());
      possible.clear();
      possible.add(new Memory(words, aside));
      start = found.start();
      flush = Future.succeededFuture();
    }

    /** Null if a sync fails, or if the opening is interrupted. */
    private Journal.Recovered open(boolean cutsPower) {
      syncs.clear();
      if (cutsPower) {
        disk.crash();
      }
      Future<Journal.Recovered> opening = journal.open();
      while (!opening.isComplete() && random.nextInt(10) > 0) {
        syncs.end(0);
      }
      if (opening.failed() && !(opening.cause() instanceof SyncFailedException)) {
        throw new AssertionError("the journal does not open: " + opening.cause(), opening.cause());
      }
      return opening.result();
    }

    private void count(Seen what, boolean happened) {
      seen.merge(what, happened ? 1 : 0, Integer::sum);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "W1, S1: a node finds what it flushed, and an entry that it cut is in a complete file")
  void chaos() {
    Map<Seen, Integer> seen = new EnumMap<>(Seen.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        new Run(seed, seen).play();
      } catch (RuntimeException | AssertionError broken) {
        throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
      }
    }
    assertThat(seen.values()).as("%s", seen).allMatch(times -> times > SEEDS / 2);
  }
}
