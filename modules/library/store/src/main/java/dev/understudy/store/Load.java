package dev.understudy.store;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Executes a {@link LoadPlan} with a fixed number of writes under way: each acknowledged one is
 * followed by the next.
 */
final class Load {
  private static final String CLIENT = "load";

  private final LoadPlan plan;
  private final OpenStore store;
  private final BooleanSupplier isStopped;
  private final LongConsumer each;
  private final Promise<StoreServer.Loaded> ended = Promise.promise();
  private long begun;
  private long acknowledged;
  private long beganNanos;

  Load(LoadPlan plan, OpenStore store, BooleanSupplier isStopped, LongConsumer each) {
    this.plan = plan;
    this.store = store;
    this.isStopped = isStopped;
    this.each = each;
  }

  /**
   * Starts the writes, on the store's event loop. Completes when all are acknowledged, or those
   * under way when it was stopped.
   */
  Future<StoreServer.Loaded> run() {
    beganNanos = System.nanoTime();
    for (int i = 0; i < Math.min(plan.concurrency(), plan.records()); i++) {
      next();
    }
    endWhenAllIsAcknowledged(); // in case it was stopped before the first write
    return ended.future();
  }

  private void next() {
    if (begun == plan.records() || isStopped.getAsBoolean()) {
      return;
    }
    long i = ++begun;
    store
        .put(CLIENT, plan.key(i), plan.value(i))
        .onSuccess(done -> onAcknowledged(i))
        .onFailure(ended::tryFail);
  }

  private void onAcknowledged(long i) {
    acknowledged++;
    each.accept(i);
    next();
    endWhenAllIsAcknowledged();
  }

  private void endWhenAllIsAcknowledged() {
    if (acknowledged == begun) {
      double seconds = (System.nanoTime() - beganNanos) / 1e9;
      ended.tryComplete(
          new StoreServer.Loaded(acknowledged, seconds, store.store().lastLsn()));
    }
  }
}
