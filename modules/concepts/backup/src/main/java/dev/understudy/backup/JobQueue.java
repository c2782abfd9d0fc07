package dev.understudy.backup;

import dev.understudy.cluster.internal.CallingVerticle;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/** Runs work from any thread on a context, and answers on the caller's context if it has one. */
final class JobQueue {
  private Future<Void> last = Future.succeededFuture();

  /** Runs a job after the earlier ones have ended, however they did. */
  <T> Future<T> add(Context context, Supplier<Future<T>> job) {
    Promise<Void> ended = Promise.promise();
    Future<T> result =
        follow(ended.future()).transform(_ -> begin(context, job)).andThen(_ -> ended.complete());
    return toCaller(result);
  }

  /** Runs work without waiting for any job. */
  static <T> Future<T> run(Context context, Supplier<Future<T>> work) {
    return toCaller(begin(context, work));
  }

  /** The same result on the current context. */
  static <T> Future<T> toCaller(Future<T> result) {
    Context caller = Vertx.currentContext();
    if (caller == null) {
      return result;
    }
    Promise<T> answer = Promise.promise();
    result.onComplete(done -> {
      if (!CallingVerticle.runOn(caller, () -> answer.handle(done))) {
        answer.handle(done);
      }
    });
    return answer.future();
  }

  private synchronized Future<Void> follow(Future<Void> next) {
    Future<Void> before = last;
    last = next;
    return before;
  }

  private static <T> Future<T> begin(Context context, Supplier<Future<T>> work) {
    Promise<T> result = Promise.promise();
    Runnable task = () -> Future.succeededFuture().compose(_ -> work.get()).onComplete(result);
    if (!CallingVerticle.runOn(context, task)) {
      result.fail(new IllegalStateException("its Vertx is closed: open it again with another one"));
    }
    return result.future();
  }
}
