package dev.understudy.storage;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/** Calls journals and stores, which are not thread-safe, on the context of their callbacks. */
final class OnContext {
  private OnContext() {}

  /** Makes the call on the context that this thread has in the Vert.x, and waits for its result. */
  static <T> T await(Vertx vertx, Supplier<Future<T>> call) {
    Promise<Void> turn = Promise.promise();
    Future<T> result = turn.future().compose(now -> call.get());
    vertx.runOnContext(turn::complete);
    return result.await();
  }
}
