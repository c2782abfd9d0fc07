package dev.understudy.sim.internal;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** Waits for asynchronous work on any thread that may block. */
public final class Blocking {
  private Blocking() {}

  /**
   * Begins the work, and returns or throws as {@link Future#await()} does, which refuses a worker
   * thread. A worker's work begins on another thread: otherwise its callbacks would queue on the
   * context of a worker verticle, behind the task that waits for them.
   */
  public static <T> T await(Supplier<Future<T>> work) {
    if (!Context.isOnWorkerThread()) {
      return work.get().await();
    }
    FutureTask<T> task = new FutureTask<>(() -> work.get().await());
    new Thread(task, "understudy-waiting").start();
    try {
      return task.get();
    } catch (ExecutionException failed) {
      throw rethrow(failed.getCause());
    } catch (InterruptedException interrupted) {
      task.cancel(true);
      throw rethrow(interrupted);
    }
  }

  @SuppressWarnings("unchecked") // Future.await throws checked exceptions undeclared, too
  private static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
    throw (E) thrown;
  }
}
