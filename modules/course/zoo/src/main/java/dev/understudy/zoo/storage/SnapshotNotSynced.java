package dev.understudy.zoo.storage;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.StoreTwin;
import io.vertx.core.Future;

/**
 * S2: gives a snapshot its name before its bytes are durable, and truncates the journal because of
 * it.
 */
public final class SnapshotNotSynced implements StoreTwin {
  @Override
  public Future<Void> sync(DiskFile snapshot) {
    return Future.succeededFuture();
  }
}
