package dev.understudy.zoo.storage;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.JournalTwin;
import io.vertx.core.Future;

/** Returns recovered records without making them durable. They may be only in the page cache. */
public final class RecoveredNotSynced implements JournalTwin {
  @Override
  public Future<Void> syncRecovered(DiskFile file) {
    return Future.succeededFuture();
  }
}
