package dev.understudy.zoo.storage;

import dev.understudy.storage.StoreTwin;
import dev.understudy.storage.WriteAheadLog;

/** S4: labels a snapshot with the last written record, which is neither durable nor applied. */
public final class SnapshotOfTheFuture implements StoreTwin {
  @Override
  public long lsnOfSnapshot(long applied, WriteAheadLog log) {
    return log.lastLsn();
  }
}
