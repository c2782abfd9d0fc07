package dev.understudy.storage.internal.wal;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;

/**
 * The rules behind the journal's promises, one per method, so that a broken twin can omit exactly
 * one and the tests can prove that they notice.
 */
public interface JournalRules {
  /** All of them. */
  JournalRules KEPT = new JournalRules() {};

  /** A record may be acknowledged only when the sync of its file has succeeded. */
  default Future<Void> sync(Disk disk, DiskFile file) {
    return file.sync();
  }

  /**
   * Recovered records are synced before they are used, because they may have been only in the page
   * cache.
   */
  default Future<Void> syncRecovered(DiskFile file) {
    return file.sync();
  }

  /** A new segment survives a crash only if the directory was synced. */
  default Future<Void> syncDirectory(Disk disk) {
    return disk.syncDirectory();
  }

  /** A payload is used only if its checksum matches. */
  default boolean isIntact(boolean payloadMatches) {
    return payloadMatches;
  }

  /** Only records that were never acknowledged may be cut. */
  default boolean mayCut(long firstDamagedLsn, long highestDurableMark) {
    return firstDamagedLsn > highestDurableMark;
  }
}
