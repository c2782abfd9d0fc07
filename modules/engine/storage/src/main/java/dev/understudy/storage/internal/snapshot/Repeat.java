package dev.understudy.storage.internal.snapshot;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** Runs any number of steps one after the other, whether they complete immediately or later. */
final class Repeat {
  private final Supplier<Future<Boolean>> step;
  private final Promise<Void> promise = Promise.promise();

  private Repeat(Supplier<Future<Boolean>> step) {
    this.step = step;
  }

  /** Begins each step when the previous one has completed. Fails with the first step that fails. */
  static Future<Void> until(Supplier<Future<Boolean>> isLast) {
    Repeat repeat = new Repeat(isLast);
    repeat.goOn();
    return repeat.promise.future();
  }

  /**
   * Uses a loop, because starting each step in the callback of the previous one would fill the
   * stack.
   */
  private void goOn() {
    boolean goesOn = true;
    while (goesOn) {
      Future<Boolean> taken = Future.<Void>succeededFuture().compose(now -> step.get());
      if (!taken.isComplete()) {
        taken.onComplete(done -> {
          if (isNotLast(taken)) {
            goOn();
          }
        });
        return;
      }
      goesOn = isNotLast(taken);
    }
  }

  private boolean isNotLast(Future<Boolean> taken) {
    if (taken.failed()) {
      promise.fail(taken.cause());
    } else if (taken.result()) {
      promise.complete();
    }
    return taken.succeeded() && !taken.result();
  }
}
