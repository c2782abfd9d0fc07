package dev.understudy.recovery;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** A host without a database, on whose event loop people and jobs work. */
final class Host extends Node {
  record State() {}

  @Override
  protected Handlers handlers() {
    return Handlers.of();
  }

  @Override
  public State state() {
    return new State();
  }

  <T> Future<T> work(Supplier<Future<T>> job) {
    Promise<T> result = promiseForCaller();
    begin(turn -> {
      Future.<Void>succeededFuture().compose(now -> job.get()).onComplete(result);
      turn.complete();
    });
    return result.future();
  }

  void note(String remark) {
    trace(remark);
  }
}
