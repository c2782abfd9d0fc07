package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.storage.internal.SlowSyncs;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.wal.SegmentBytes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs with failed syncs, restarts of the process, and power cuts that keep the order of unsynced
 * changes or not. Restarts and power cuts also interrupt the opening.
 */
class PowerAndProcessChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 300);
  private static final int STEPS = 200;
  private static final DurableStore.Options SMALL =
      new DurableStore.Options(new WriteAheadLog.Options(250, 200), 400);

  private enum Seen {
    LOST_RECORD,
    RESTART_AFTER_A_FAILED_SYNC,
    INTERRUPTED_OPENING,
    FRONT_CUT
  }

  /** What is tested, as a list of records. */
  private interface Subject {
    Future<List<String>> open(Disk disk);

    /** Succeeds when the record is acknowledged. */
    Future<?> write(String record);

    /** Replaces the front. {@code all} are the records that were written so far. */
    Future<?> compact(List<String> all);

    List<Extent> extents();

    /** Works on the files while no process has them open, and gives the records that are promised. */
    default Future<Long> whileClosed(Disk disk) {
      return Future.succeededFuture(0L);
    }
  }

  /** A journal whose snapshot is kept elsewhere. */
  private static final class Log implements Subject {
    private WriteAheadLog log;
    private WriteAheadLog.Base base = WriteAheadLog.Base.START;
    private List<String> front = List.of();

    @Override
    public Future<List<String>> open(Disk disk) {
      List<String> found = new ArrayList<>(front);
      WriteAheadLog.Reader reader =
          (lsn, payload) -> found.add(StandardCharsets.UTF_8.decode(payload).toString());
      return WriteAheadLog.open(disk, SMALL.log(), base, reader)
          .onSuccess(opened -> log = opened.log())
          .map(found);
    }

    @Override
    public Future<?> write(String record) {
      log.append(Buffer.buffer(record));
      return log.flush();
    }

    @Override
    public Future<?> compact(List<String> all) {
      base = new WriteAheadLog.Base(log.durableLsn(), log.checksum());
      front = all.subList(0, (int) base.lsn());
      return log.truncateBefore(base.lsn() + 1);
    }

    @Override
    public List<Extent> extents() {
      return log.extents();
    }
  }

  private static final class Snapshotted implements Subject {
    private SnapshotJournal journal;

    @Override
    public Future<List<String>> open(Disk disk) {
      return SnapshotJournal.open(disk, SMALL).map(opened -> {
        journal = opened.journal();
        List<Buffer> found = new ArrayList<>(opened.snapshot());
        found.addAll(opened.records());
        return found.stream().map(Buffer::toString).toList();
      });
    }

    @Override
    public Future<?> write(String record) {
      journal.append(List.of(Buffer.buffer(record)));
      return journal.flush();
    }

    @Override
    public Future<?> compact(List<String> all) {
      return journal.isSnapshotUnderWay() || all.isEmpty()
          ? Future.succeededFuture()
          : journal.snapshot(all.stream().map(Buffer::buffer).iterator());
    }

    @Override
    public List<Extent> extents() {
      return journal.extents();
    }
  }

  private static final class Store implements Subject {
    private DurableStore store;
    private long sequence;

    @Override
    public Future<List<String>> open(Disk disk) {
      Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
      return DurableStore.open(disk, SMALL, clock, "0".repeat(32)).map(opened -> {
        store = opened;
        return store.content().getOrDefault("all", "").lines().toList();
      });
    }

    @Override
    public Future<?> write(String record) {
      return store.execute("alice", ++sequence, new Command.Append("all", record + "\n"));
    }

    @Override
    public Future<?> compact(List<String> all) {
      return Future.all(store.backedUpTo(store.lastLsn()), store.snapshot());
    }

    @Override
    public List<Extent> extents() {
      return store.extents();
    }

    @Override
    public Future<Long> whileClosed(Disk disk) {
      if (!disk.exists(DurableStore.SYSTEM_FILE)) {
        return Future.succeededFuture(0L);
      }
      try (Hold hold = DurableStore.holdClosed(disk)) {
        checkExtents(disk, hold.extents());
        return DurableStore.backedUpTo(disk, hold.lsn()).map(hold.lsn());
      }
    }
  }

  /** The run of one seed. */
  private static final class Run {
    private final SlowSyncs syncs = new SlowSyncs();
    private final Subject subject;
    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private final Map<Seen, Integer> seen;
    private List<String> written = new ArrayList<>();
    private long promised;
    private boolean hasFailed;

    Run(Subject subject, long seed, boolean reorders, Map<Seen, Integer> seen) {
      this.subject = subject;
      this.seen = seen;
      this.random = new SplittableRandom(seed);
      this.disk = new SimulatedDisk(random, syncs::delay);
      disk.unsyncedLoss(UnsyncedLoss.TORN);
      if (reorders) {
        disk.reorderUnsynced(8 << random.nextInt(5));
      }
    }

    void play() {
      restart(false);
      for (int i = 0; i < STEPS; i++) {
        int dice = random.nextInt(100);
        if (dice < 4 || (hasFailed && dice < 50)) {
          restart(dice < 4);
        } else if (dice < 6) {
          restart(false);
        } else if (dice < 8) {
          disk.failNextSync();
        } else if (dice < 65 && syncs.count() > 0) {
          syncs.end(random.nextInt(syncs.count()));
        } else if (dice >= 94) {
          watch(subject.compact(List.copyOf(written)));
        } else if (!hasFailed) {
          write();
        }
      }
      restart(true);
    }

    private void write() {
      String record = random.nextInt(1000) + "x".repeat(random.nextInt(40));
      written.add(record);
      int count = written.size();
      watch(Future.succeededFuture()
          .compose(now -> subject.write(record))
          .onSuccess(done -> promised = Math.max(promised, count)));
    }

    private void watch(Future<?> work) {
      work.onFailure(cause -> hasFailed = true);
    }

    private void restart(boolean cutsPower) {
      count(Seen.RESTART_AFTER_A_FAILED_SYNC, hasFailed && !cutsPower ? 1 : 0);
      List<String> found = attempt(cutsPower, Subject::open);
      while (found == null) {
        count(Seen.INTERRUPTED_OPENING, 1);
        if (random.nextBoolean()) {
          Long backedUp = attempt(random.nextBoolean(), Subject::whileClosed);
          promised = Math.max(promised, backedUp == null ? 0 : backedUp);
        }
        found = attempt(random.nextBoolean(), Subject::open);
      }
      assertThat(found.size()).as("W1, W6: records").isBetween((int) promised, written.size());
      assertThat(found).as("W1, S1").isEqualTo(written.subList(0, found.size()));
      checkExtents(disk, subject.extents());
      count(Seen.LOST_RECORD, written.size() - found.size());
      count(Seen.FRONT_CUT, disk.exists(SegmentNames.of(1)) || found.isEmpty() ? 0 : 1);
      written = new ArrayList<>(found);
      promised = found.size();
    }

    /** Starts a new process. Null if a sync of its work fails, or if it is interrupted. */
    private <T> T attempt(boolean cutsPower, BiFunction<Subject, Disk, Future<T>> work) {
      syncs.clear();
      hasFailed = false;
      if (cutsPower) {
        disk.crash();
      }
      if (random.nextInt(10) == 0) {
        disk.failNextSync();
      }
      Future<T> done = work.apply(subject, disk);
      while (!done.isComplete() && random.nextInt(10) > 0) {
        syncs.end(0);
      }
      if (done.failed() && !(done.cause() instanceof SyncFailedException)) {
        throw new AssertionError("W1, S2: " + done.cause(), done.cause());
      }
      return done.result();
    }

    private void count(Seen what, int times) {
      seen.merge(what, times, Integer::sum);
    }
  }

  /** Each extent contains the records that it claims, because a backup relies on that. */
  private static void checkExtents(Disk disk, List<Extent> extents) {
    for (Extent extent : extents) {
      SegmentBytes bytes = new SegmentBytes();
      bytes.load(disk.open(extent.file()), extent.bytes());
      assertThat(bytes.find(extent.lastLsn(), 0))
          .as("W3: the end of %s", extent)
          .isNotNegative();
    }
  }

  private static void search(Supplier<Subject> subjects, boolean reorders) {
    Map<Seen, Integer> seen = new EnumMap<>(Seen.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        new Run(subjects.get(), seed, reorders, seen).play();
      } catch (RuntimeException | AssertionError broken) {
        throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
      }
    }
    assertThat(seen).containsOnlyKeys(Seen.values());
    assertThat(seen.values()).as("%s", seen).allMatch(times -> times > SEEDS / 4);
  }

  @ParameterizedTest(name = "out of order: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("W1, W3, W6: a journal keeps what it acknowledged or recovered")
  void journal(boolean reorders) {
    search(Log::new, reorders);
  }

  @ParameterizedTest(name = "out of order: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  @DisplayName("S1, S2: so does a journal with snapshots")
  void snapshots(boolean reorders) {
    search(Snapshotted::new, reorders);
  }

  @ParameterizedTest(name = "out of order: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  @DisplayName("W7: so does a store, which also keeps what was backed up while it was closed")
  void store(boolean reorders) {
    search(Store::new, reorders);
  }
}
