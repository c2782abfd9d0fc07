package dev.understudy.crdt;

import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.internal.ListenerOwner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells the listeners of a node its durable values. Without listeners it adds nothing to a run. */
final class ValueListeners<S> {
  /** The node's {@code begin}. */
  interface Turn<S> {
    Future<S> begin(Consumer<Promise<S>> action);
  }

  private static final class Subscription<S> {
    final Consumer<S> listener;
    final BooleanSupplier hasEnded;
    S told; // null at first

    Subscription(Consumer<S> listener, BooleanSupplier hasEnded) {
      this.listener = listener;
      this.hasEnded = hasEnded;
    }

    void tell(S value) {
      if (!value.equals(told)) {
        told = value;
        listener.accept(value);
      }
    }
  }

  private final Turn<S> next;
  private final Supplier<S> value;
  private final List<Subscription<S>> subscriptions = new CopyOnWriteArrayList<>();
  private boolean isDue; // only the node's event loop uses it

  ValueListeners(Turn<S> next, Supplier<S> value) {
    this.next = next;
    this.value = value;
  }

  /** Adds a listener, on any thread. Before the node has started, {@code begin} does nothing. */
  void add(Consumer<? super S> callback) {
    Listener<S> listener = new Listener<>(callback, ListenerOwner.current());
    subscribe(new Subscription<>(listener::tell, listener::hasEnded));
  }

  /** Like {@link #add}, for a listener without an owner, which stays until the result is run. */
  Runnable follow(Consumer<S> listener) {
    Subscription<S> subscription = new Subscription<>(listener, () -> false);
    subscribe(subscription);
    return () -> subscriptions.remove(subscription);
  }

  private void subscribe(Subscription<S> subscription) {
    subscriptions.add(subscription);
    next.begin(_ -> tellWhenDurable());
  }

  /** Called on the node's event loop, at its start and after each change. */
  void tellWhenDurable() {
    if (isDue || subscriptions.isEmpty()) {
      return;
    }
    isDue = true;
    subscriptions.removeIf(each -> each.hasEnded.getAsBoolean());
    Future<S> durable = next.begin(promise -> {
      isDue = false;
      promise.complete(value.get());
    });
    durable.onSuccess(current -> {
      // A callback for each, so that one that throws does not keep the value from the others.
      subscriptions.forEach(each -> durable.onSuccess(each::tell));
    });
  }

  int size() {
    return subscriptions.size();
  }
}
