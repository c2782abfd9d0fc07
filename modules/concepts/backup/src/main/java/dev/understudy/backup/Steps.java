package dev.understudy.backup;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.function.Function;

/** Does asynchronous work for one item after the other. */
final class Steps {
  private Steps() {}

  /** Succeeds after the last item; stops at the first one whose step fails or throws. */
  static <T> Future<Void> each(Iterable<T> items, Function<? super T, Future<?>> step) {
    Promise<Void> end = Promise.promise();
    run(items.iterator(), step, end);
    return end.future();
  }

  /** A loop, because thousands of chained futures that complete at once would fill the stack. */
  private static <T> void run(
      Iterator<T> items, Function<? super T, Future<?>> step, Promise<Void> end) {
    while (items.hasNext()) {
      T item = items.next();
      Future<Void> done =
          Future.<Void>succeededFuture().compose(_ -> step.apply(item).mapEmpty());
      if (!done.succeeded()) {
        done.onSuccess(_ -> run(items, step, end)).onFailure(end::fail);
        return;
      }
    }
    end.complete();
  }
}
