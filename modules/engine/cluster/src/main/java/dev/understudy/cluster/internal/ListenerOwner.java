package dev.understudy.cluster.internal;

import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whose a listener is: it runs on the context of that verticle, and ends with it. This is the rule
 * for all listeners, whether they hear of roles, of a CRDT's values or of a Raft member. A node
 * that is handed to a cluster has an owner in the same way.
 *
 * <p>A listener belongs to the verticle whose code adds it. That is the current one, with two
 * exceptions. Code such as a node's factory or a listener of the trace runs wherever the cluster
 * needs it, and {@linkplain #actFor acts for} the verticle that gave it to the cluster. And a caller's
 * callback only borrows the context of a node, so what it adds has no owner.
 */
public final class ListenerOwner {
  /** It has a context, because the code may run a simulation, whose tasks act for themselves. */
  private record Mark(Context runsOn, ListenerOwner owner) {}

  private static final ListenerOwner NOBODY = new ListenerOwner(null);
  private static final ThreadLocal<Mark> MARK = new ThreadLocal<>();

  private final Context context; // null for nobody

  private ListenerOwner(Context context) {
    this.context = context;
  }

  /** The owner of a listener that the current code adds. */
  public static ListenerOwner current() {
    Context current = Vertx.currentContext();
    Mark mark = MARK.get();
    if (mark != null && Objects.equals(mark.runsOn(), current)) {
      return mark.owner();
    }
    return current == null || isBorrowed(current) ? NOBODY : new ListenerOwner(current);
  }

  /** What runs on the context of a node that has ended is a callback of its undeployment. */
  private static boolean isBorrowed(Context current) {
    return Callbacks.isClaimed(current)
        && (CallerCode.isRunning() || CallingVerticle.hasEnded(current));
  }

  /** Runs code of this owner on the current thread. The listeners that it adds are this owner's. */
  public <T> T actFor(Supplier<T> code) {
    Mark outer = MARK.get();
    MARK.set(new Mark(Vertx.currentContext(), this));
    try {
      return code.get();
    } finally {
      MARK.set(outer);
    }
  }

  /** Like {@link #actFor}, without a result. */
  public void runFor(Runnable code) {
    actFor(() -> {
      code.run();
      return null;
    });
  }

  /** Passes a result to a promise that may be complete already. Its callbacks act for this owner. */
  public Future<Object> relay(Future<?> from, Promise<Object> to) {
    from.onComplete(
        result -> actFor(() -> to.tryComplete(result)), cause -> actFor(() -> to.tryFail(cause)));
    return to.future();
  }

  /** This owner or, for nobody, the given context, which may be null too. */
  public ListenerOwner orElse(Context other) {
    return context == null ? new ListenerOwner(other) : this;
  }

  /** The context of the verticle; empty if this owner is none. */
  public Optional<Context> verticle() {
    return Optional.ofNullable(context).filter(it -> it.deploymentID() != null);
  }

  /** True once the verticle has ended. */
  public boolean hasEnded() {
    return CallingVerticle.hasEnded(context);
  }

  /** Queues code on the owner's context. False if there is none, or its Vertx has closed. */
  public boolean post(Runnable code) {
    return context != null && CallingVerticle.runOn(context, code);
  }

  /** Null for nobody. */
  Context context() {
    return context;
  }
}
