package dev.understudy.backup;

import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Extent;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;
import java.util.List;

/**
 * Takes the snapshots of a map, and keeps its newest log through them, like {@code wal_keep_size} of
 * PostgreSQL. It does not ask what backups have copied, so neither a failed backup nor one to another
 * vault can cost a vault its log.
 */
final class KeptLog {
  private static final int MIN_BYTES = 16 << 10;
  private static final int MAX_SEGMENT_BYTES =
      1 << 20; // a backup after a snapshot copies a whole one
  private static final int STEPS = 16; // the log is cut in steps of about this share of its size

  private final DurableStore store;
  private final long bytes;

  KeptLog(DurableStore store, long bytes) {
    this.store = store;
    this.bytes = bytes;
  }

  /** The options of a store that keeps this much log. */
  static DurableStore.Options options(long bytes) {
    if (bytes < MIN_BYTES) {
      throw new IllegalArgumentException(
          "keptLogBytes is " + bytes + ": choose " + MIN_BYTES + " or more");
    }
    DurableStore.Options defaults = DurableStore.Options.defaults();
    int segmentBytes = (int) Math.min(bytes / STEPS, MAX_SEGMENT_BYTES);
    return new DurableStore.Options(
        new WriteAheadLog.Options(segmentBytes, defaults.log().maxRecordBytes()),
        defaults.blockBytes());
  }

  /** How much log may follow a snapshot. A large map waits longer, so its cost per write is the same. */
  long bytesBetweenSnapshots() {
    List<SnapshotFile> snapshots = store.snapshotFiles();
    return Math.max(bytes / STEPS, snapshots.isEmpty() ? 0 : snapshots.getLast().bytes());
  }

  /** The size of the segments that have writes after the newest snapshot. */
  long bytesSinceSnapshot() {
    List<SnapshotFile> snapshots = store.snapshotFiles();
    long covered = snapshots.isEmpty() ? 0 : snapshots.getLast().lsn();
    return store.extents().stream()
        .filter(extent -> extent.lastLsn() > covered)
        .mapToLong(Extent::bytes)
        .sum();
  }

  /** True if the store still has all writes after this point. */
  boolean reachesBackTo(Point point) {
    return point.lsn() >= store.lastLsn()
        || store.extents().stream().anyMatch(extent -> extent.firstLsn() <= point.lsn() + 1);
  }

  /** Takes a snapshot, and lets the store drop the log before what is kept. */
  Future<Void> snapshot() {
    return store.lastLsn() == 0
        ? Future.succeededFuture()
        : store.backedUpTo(lastToDrop()).compose(_ -> store.snapshot()).mapEmpty();
  }

  private long lastToDrop() {
    long kept = 0;
    for (Extent extent : store.extents().reversed()) {
      if (kept >= bytes) {
        return extent.lastLsn();
      }
      kept += extent.bytes();
    }
    return 0;
  }
}
