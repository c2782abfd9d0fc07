package dev.understudy.zoo.storage;

import dev.understudy.storage.Disk;
import dev.understudy.storage.JournalTwin;
import io.vertx.core.Future;

/** Z17: syncs a new segment, but not its directory (etcd issue 6368). */
public final class DirectoryNotSynced implements JournalTwin {
  @Override
  public Future<Void> syncDirectory(Disk disk) {
    return Future.succeededFuture();
  }
}
