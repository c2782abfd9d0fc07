package dev.understudy.backup;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** Runs between two chunks of a long job, so that other work can proceed or time can pass. */
@FunctionalInterface
public interface Pace {

  /** Called after a chunk of this size; the job continues when the future has completed. */
  Future<Void> after(long bytes);

  /** Lets everything else run that waits at the event loop. */
  static Pace yielding() {
    return bytes -> {
      Context context = Vertx.currentContext();
      if (context == null) {
        return Future.succeededFuture();
      }
      Promise<Void> turn = Promise.promise();
      context.runOnContext(_ -> turn.complete());
      return turn.future();
    };
  }

  /**
   * A disk or a connection with a limited rate.
   *
   * @throws IllegalArgumentException if the rate is not above 0
   */
  static Pace bytesPerSecond(Vertx vertx, long rate) {
    if (rate <= 0) {
      throw new IllegalArgumentException("a rate is above 0 bytes per second, but it is " + rate);
    }
    return bytes -> vertx
        .timer(Math.max(1, bytes * 1_000_000L / rate), TimeUnit.MICROSECONDS)
        .mapEmpty();
  }
}
