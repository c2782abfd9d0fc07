package dev.understudy.cluster.internal;

import dev.understudy.cluster.Require;
import dev.understudy.sim.World;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;

/** A listener that is called on the context of its {@link ListenerOwner}, until that has ended. */
public final class Listener<T> {
  private final ListenerOwner owner;
  private final Consumer<? super T> callback;
  private volatile boolean isRejected; // by a Vertx that has closed

  /** Creates a listener of this owner. */
  public Listener(Consumer<? super T> callback, ListenerOwner owner) {
    this.callback = Require.given("listener", callback);
    this.owner = owner;
  }

  /** Where it runs; empty if it is called at once. */
  public Optional<Context> context() {
    return Optional.ofNullable(owner.context());
  }

  /** True once its verticle has ended, or its Vertx. It can then be dropped. */
  public boolean hasEnded() {
    return isRejected || owner.hasEnded();
  }

  /**
   * Passes a value, in the order of the calls. Without a context, the callback runs at once, on this
   * thread. The future completes when the callback has returned, or is skipped.
   */
  public Future<Void> tell(T value) {
    if (owner.context() == null) {
      CallerCode.run(() -> callback.accept(value));
    } else if (!hasEnded()) {
      Promise<Void> heard = Promise.promise();
      if (owner.post(() -> hear(value, heard))) {
        return heard.future();
      }
      isRejected = true;
    }
    return Future.succeededFuture();
  }

  private void hear(T value, Promise<Void> heard) {
    try {
      if (!owner.hasEnded()) {
        callback.accept(value);
      }
    } finally {
      heard.complete();
    }
  }

  /** Like {@link #tell}, when a simulation has closed, and none of its contexts runs any more. */
  public void tellAfterSimulation(T value) {
    Context context = owner.context();
    if (context == null || !World.simulates(context.owner())) {
      tell(value);
    } else if (context.deploymentID() == null) { // a verticle has ended with its world
      callback.accept(value);
    }
  }
}
