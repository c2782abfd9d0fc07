package dev.understudy.benchmarks.harness;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs code on an event loop for a JMH thread. */
public final class Loops {
  private Loops() {}

  /** Runs the action there, and waits for its result. */
  public static <T> T await(Context context, Supplier<Future<T>> action) {
    CompletableFuture<T> result = new CompletableFuture<>();
    context.runOnContext(v -> Future.<Void>succeededFuture()
        .compose(now -> action.get())
        .onSuccess(result::complete)
        .onFailure(result::completeExceptionally));
    return result.join();
  }
}
