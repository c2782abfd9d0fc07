package dev.understudy.zoo.storage;

import dev.understudy.storage.StoreTwin;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;

/** S4: writes a snapshot of records that are not durable yet. */
public final class SnapshotBeforeJournal implements StoreTwin {
  @Override
  public Future<Void> flush(WriteAheadLog log) {
    return Future.succeededFuture();
  }
}
