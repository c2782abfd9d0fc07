package dev.understudy.cluster;

import dev.understudy.storage.RealDisk;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.function.Supplier;

/** One real event loop, on which a test uses a real disk as a node would. */
public final class RealLoop implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();

  public RealDisk disk(Path folder) {
    return new RealDisk(vertx, folder);
  }

  /** Begins an action on the loop, and waits for its result. */
  public <T> T await(Supplier<Future<T>> action) {
    return Future.<T>future(done -> context.runOnContext(now -> action.get().onComplete(done)))
        .await();
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
