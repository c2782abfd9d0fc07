package dev.understudy.backup.suite;

import static dev.understudy.backup.suite.Promises.BEFORE;
import static dev.understudy.backup.suite.Promises.EMPTY_PLACE;
import static dev.understudy.backup.suite.Promises.LIVE;
import static dev.understudy.backup.suite.Promises.ONE_MOMENT;
import static dev.understudy.backup.suite.Promises.REFUSED;
import static dev.understudy.backup.suite.Promises.SAME;

import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.internal.OwnerFile;
import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/** A vault to restore from, a disk to restore to, and the checks of a restore. */
final class RestoreRehearsal {
  private static final int MOST_SYNCS = 10_000;

  final Vault vault;
  private final RestoreSuite suite;
  private final TracedDisk disk;

  RestoreRehearsal(RestoreSuite suite, TracedDisk disk) {
    this.suite = suite;
    this.disk = disk;
    this.vault = Vault.of(disk);
  }

  /** Begins a restore. */
  Future<?> begin(String id) {
    disk.note("restore of " + id);
    return attempt(() -> suite.restore(vault.target, id, disk));
  }

  /** Restores a link, and checks the store. */
  void restore(String id) {
    Future<?> restore = settled(begin(id));
    InvariantBroken.unless(
        restore.succeeded(),
        LIVE,
        () -> id + " is intact and the disk is empty, but the restore "
            + (restore.failed() ? "failed: " + restore.cause() : "does not end"));
    InvariantBroken.unless(
        isThere(), ONE_MOMENT, "the restore has succeeded, but there is no store");
    expectWhole(id, SAME);
  }

  /** Tries a restore. */
  boolean isRefused(String id) {
    return settled(begin(id)).failed();
  }

  /** Checks that the restore has left no marker. */
  void expectOnlyStore() {
    InvariantBroken.unless(
        disk.list().stream().allMatch(RestoreRehearsal::isOfStore),
        ONE_MOMENT,
        () -> "after the restore there are other files than those of the store: " + disk.list());
  }

  static boolean isOfStore(String name) {
    return name.equals(DurableStore.SYSTEM_FILE)
        || name.startsWith("wal-")
        || name.startsWith("snap-")
        || name.startsWith(OwnerFile.PREFIX);
  }

  /** Checks that a restore is refused with these words, before anything is written. */
  void expectRefusal(String id, String what, String... words) {
    disk.note(what);
    long before = writes();
    Future<?> restore = settled(begin(id));
    InvariantBroken.unless(
        restore.failed() && restore.cause() instanceof RefusedBackupException,
        REFUSED,
        () -> what + ", but the restore of " + id + " "
            + (restore.failed() ? "fails with " + restore.cause() : "is not refused"));
    InvariantBroken.unless(
        writes() == before,
        BEFORE,
        () -> what + "; the restore was refused after " + (writes() - before) + " writes");
    for (String word : words) {
      InvariantBroken.unless(
          restore.cause().getMessage().contains(word),
          REFUSED,
          () -> what + "; the message does not name " + word + ": "
              + restore.cause().getMessage());
    }
  }

  /** Checks that a restore to a disk that is not empty changes nothing. */
  void expectUntouched(String id, String what) {
    long before = writes();
    Future<?> restore = settled(begin(id));
    InvariantBroken.unless(
        !restore.succeeded() && writes() == before,
        EMPTY_PLACE,
        () -> what + ", but a restore made " + (writes() - before) + " writes");
  }

  /** Checks that there is a complete store, or that a restore can start again. */
  void expectWholeOrNone(String id) {
    disk.note(isThere() ? "there is a store" : "there is no store");
    if (isThere()) {
      expectWhole(id, ONE_MOMENT);
    } else {
      restore(id);
      expectOnlyStore();
    }
  }

  /** True if the disk has a store, which is the case if the file with its id exists. */
  boolean isThere() {
    return disk.exists(DurableStore.SYSTEM_FILE);
  }

  void expectWhole(String id, String promise) {
    Future<DurableStore> opening = settled(attempt(() -> DurableStore.open(
        disk, DurableStore.Options.defaults(), new SettableClock(), "0".repeat(32))));
    InvariantBroken.unless(
        opening.succeeded(),
        promise,
        () -> id + " was restored, but the store cannot be opened: " + opening.cause());
    DurableStore store = opening.result();
    InvariantBroken.unless(
        store.system().equals(RememberedStore.SYSTEM),
        promise,
        () -> id + " was restored as another system: " + store.system());
    InvariantBroken.unless(
        store.lastLsn() == vault.recordsAt(id),
        promise,
        () -> id + " contains " + vault.recordsAt(id) + " commits, but the restored store "
            + store.lastLsn());
    InvariantBroken.unless(
        store.stateHash() == vault.hashAt(id),
        promise,
        () -> id + " was restored, but the values are different: " + store.content());
  }

  /** Completes all syncs. */
  <T> Future<T> settled(Future<T> work) {
    int ended = 0;
    while (disk.endSync()) {
      ended++;
      InvariantBroken.unless(ended < MOST_SYNCS, LIVE, "it requests another sync after each one");
    }
    InvariantBroken.unless(work.isComplete(), LIVE, "it does not end");
    return work;
  }

  static <T> Future<T> attempt(Supplier<Future<T>> work) {
    try {
      return work.get();
    } catch (RuntimeException thrown) {
      return Future.failedFuture(thrown);
    }
  }

  /** The number of changes of the disk. */
  private long writes() {
    List<TraceEvent> events = disk.trace().events();
    return events.stream()
        .filter(
            event -> event instanceof TraceEvent.Sent sent && sent.to().equals(TracedDisk.CACHE))
        .count();
  }
}
