package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.sim.World;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits until listeners on other contexts have heard what they were told, without a deadlock. */
final class ListenerBarrier {
  /** A value on its way to a listener. The future completes when the listener has returned. */
  record Notification(Context to, Future<Void> heard) {
    boolean isSimulated() {
      return World.simulates(to.owner());
    }
  }

  /** Ends a deadlock, in which a listener waits for something that the caller does afterwards. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);

  private static final String BLOCKED = "a listener of onRole has not heard of the leader within "
      + MAX_WAIT.toSeconds() + " s, so the wait for that leader ends without it. Do not block in a"
      + " listener, or on its context.";

  private final ClusterWorld world;
  private final List<Notification> overdue =
      new CopyOnWriteArrayList<>(); // not waited for a second time

  ListenerBarrier(ClusterWorld world) {
    this.world = world;
  }

  /**
   * Waits for these notifications. No virtual time passes.
   *
   * @param listening the contexts of all listeners, for which another thread may be waiting
   */
  void await(List<Notification> open, List<Context> listening) {
    if (open.stream().anyMatch(Notification::isSimulated)) {
      world.runFor(Duration.ZERO);
    }
    if (Context.isOnEventLoopThread()) {
      return; // it runs a simulation, and must not block
    }
    // Two workers must not wait for each other's listeners, nor one for its own.
    boolean isOnListenersWorker = listening.stream()
        .anyMatch(
            context -> !context.isEventLoopContext() && CallingVerticle.isOnThreadOf(context));
    overdue.removeIf(late -> late.heard().isComplete());
    awaitAll(open.stream()
        .filter(each -> !each.isSimulated())
        .filter(each -> each.to().isEventLoopContext() || !isOnListenersWorker)
        .filter(each -> overdue.stream().noneMatch(late -> late.to().equals(each.to())))
        .toList());
  }

  private void awaitAll(List<Notification> notifications) {
    CountDownLatch left = new CountDownLatch(notifications.size());
    notifications.forEach(each -> each.heard().onComplete(done -> left.countDown()));
    try {
      if (!left.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        overdue.addAll(notifications);
        System.getLogger(Cluster.class.getName()).log(System.Logger.Level.WARNING, BLOCKED);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt(); // for the next wait, because this one has its result
    }
  }
}
