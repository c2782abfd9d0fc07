package dev.understudy.cluster.internal;

import dev.understudy.cluster.Require;
import dev.understudy.sim.World;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/** A listener that is called on the context on which it was added, until that verticle ends. */
public final class Listener<T> {
  private final Context context; // null to be called at once
  private final Consumer<? super T> callback;
  private volatile boolean isRejected; // by a Vertx that has closed

  /** Binds a callback to the current context, if there is one. */
  public Listener(Consumer<? super T> callback) {
    this(callback, Vertx.currentContext());
  }

  /** Binds a callback to this context, or to none if that is null. */
  public Listener(Consumer<? super T> callback, Context context) {
    this.callback = Require.given("listener", callback);
    this.context = context;
  }

  /** True once its verticle has ended, or its Vertx. Its owner then drops it. */
  public boolean hasEnded() {
    return isRejected || CallingVerticle.hasEnded(context);
  }

  /**
   * Passes a value, in the order of the calls. Without a context, the callback runs at once, on this
   * thread.
   */
  public void tell(T value) {
    if (context == null) {
      CallerCode.run(() -> callback.accept(value));
    } else if (!hasEnded()) {
      isRejected = !CallingVerticle.runOn(context, () -> {
        if (!CallingVerticle.hasEnded(context)) {
          callback.accept(value);
        }
      });
    }
  }

  /** Like {@link #tell}, when a simulation has closed, and none of its contexts runs any more. */
  public void tellAfterSimulation(T value) {
    if (context == null || !World.simulates(context.owner())) {
      tell(value);
    } else if (context.deploymentID() == null) { // a verticle has ended with its world
      callback.accept(value);
    }
  }
}
