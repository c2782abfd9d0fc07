package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The rules behind the promises of a durable store, in addition to those of its journal. There is
 * one per method, so that a broken twin can omit exactly one.
 */
public interface StoreRules {
  /** All of them. */
  StoreRules KEPT = new StoreRules() {};

  /** W7: the record up to which commands may be applied and so become visible. */
  default long mayApplyTo(WriteAheadLog log) {
    return log.durableLsn();
  }

  /** S1: the answers that clients got are part of the state. */
  default Iterator<Map.Entry<String, Session>> sessions(
      Iterator<Map.Entry<String, Session>> sessions) {
    return sessions;
  }

  /**
   * S2: the record up to which the journal may be deleted. Two snapshots must cover it, in case one
   * is corrupted. A snapshot that begins now would end with {@code applied}.
   */
  default long mayCutTo(List<SnapshotFile> whole, long applied) {
    return whole.size() < 2 ? 0 : whole.get(0).lsn();
  }

  /** S2: a snapshot is used only when its bytes are on the disk. */
  default Future<Void> sync(DiskFile snapshot) {
    return snapshot.sync();
  }

  /** S3: a snapshot is used only if all checksums match and its end is there. */
  default boolean isWhole(boolean fits) {
    return fits;
  }

  /**
   * S4: the last record that a journal's snapshot covers is flushed before the snapshot is used.
   */
  default Future<Void> flush(WriteAheadLog log) {
    return log.flush();
  }

  /** S4: the last record that a snapshot covers. */
  default long lsnOfSnapshot(long applied, WriteAheadLog log) {
    return applied;
  }
}
