package dev.understudy.store;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A Vertx with one event loop for a store and its disks. The thread of a command waits for its
 * results.
 */
public final class StoreLoop implements AutoCloseable {
  private static final int WORKERS = 4; // for syncs of the journal and of a backup

  private final Vertx vertx;
  private final Context loop;
  private final CompletableFuture<Object> fault = new CompletableFuture<>();

  public StoreLoop() {
    vertx = Vertx.vertx(new VertxOptions()
        .setEventLoopPoolSize(1)
        .setWorkerPoolSize(WORKERS)
        .setBlockedThreadCheckInterval(1) // recovery blocks the event loop
        .setBlockedThreadCheckIntervalUnit(TimeUnit.DAYS)
        .setFileSystemOptions(new FileSystemOptions()
            .setFileCachingEnabled(false)
            .setClassPathResolvingEnabled(false)));
    loop = vertx.getOrCreateContext();
    loop.exceptionHandler(fault::completeExceptionally);
  }

  /** The Vertx, for disks and servers. */
  public Vertx vertx() {
    return vertx;
  }

  /** Runs a task on the event loop, without waiting. */
  void run(Runnable work) {
    loop.runOnContext(now -> work.run());
  }

  /**
   * Runs a task on the event loop, and waits for its result. Throws the failure of the task, and
   * also any other exception that was thrown on the event loop, because its state can no longer be
   * trusted.
   */
  public <T> T await(Supplier<Future<T>> work) throws InterruptedException {
    CompletableFuture<T> result = new CompletableFuture<>();
    run(() -> Future.<Void>succeededFuture()
        .compose(now -> work.get())
        .onSuccess(result::complete)
        .onFailure(result::completeExceptionally));
    try {
      CompletableFuture.anyOf(result, fault).get();
      return result.get();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      if (failure.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(failure.getCause());
    }
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
