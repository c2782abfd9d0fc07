package dev.understudy.cluster.internal;

import dev.understudy.cluster.Require;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/** A listener that is called on the context on which it was added, until that verticle ends. */
public final class Listener<T> {
  private final Context context; // null to be called at once
  private final Consumer<? super T> callback;

  /** Binds a callback to the current context, if there is one. */
  public Listener(Consumer<? super T> callback) {
    this(callback, null);
  }

  /** Binds a callback to the current context or, outside Vert.x, to this one. */
  public Listener(Consumer<? super T> callback, Context otherwise) {
    this.callback = Require.given("listener", callback);
    context = Vertx.currentContext() == null ? otherwise : Vertx.currentContext();
  }

  /** True once its verticle has ended, or its Vertx. Its owner then drops it. */
  public boolean hasEnded() {
    return context != null && CallingVerticle.isClosed(context);
  }

  /**
   * Passes a value, in the order of the calls. Without a context, the callback runs at once, on this
   * thread.
   */
  public void tell(T value) {
    if (context == null) {
      callback.accept(value);
    } else if (!hasEnded()) {
      context.runOnContext(v -> {
        if (!hasEnded()) {
          callback.accept(value);
        }
      });
    }
  }
}
