package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The failures of a cluster in real time, and the waits that they end. Each failure is logged at
 * once. In one process, one waiting call then throws it. Any thread may use this class.
 */
final class LocalFailures {
  private static final int MAX_UNTHROWN = 100; // further ones are only logged

  /** {@code isTold} completes when the failure is logged and its node has stopped. */
  private record Unthrown(Failure failure, CompletableFuture<Void> isTold) {}

  /** For the futures of the cluster itself. */
  final Callbacks ofCallers = new Callbacks(this::ofNoNode);

  final LocalCallbacks callbacks = new LocalCallbacks();

  private final Callbacks ofAwaited = new Callbacks(this::uncaught);
  private final boolean isInOneProcess;

  // Guarded by this.
  private final Queue<Unthrown> unthrown = new ArrayDeque<>();
  private final Map<Thread, Runnable> watches = new LinkedHashMap<>(); // each ends one
  private volatile CompletableFuture<Void> hasUnthrown = new CompletableFuture<>();
  private boolean isClosed;

  LocalFailures(boolean isInOneProcess) {
    this.isInOneProcess = isInOneProcess;
  }

  /** Takes an exception that has reached a Vertx which belongs to the cluster. */
  void uncaught(Throwable thrown) {
    Callbacks.route(thrown, this::ofNoNode);
  }

  private void ofNoNode(Throwable thrown) {
    add(new Failure("", Kind.IN_CALLBACK, thrown), () -> {});
  }

  /** Watches the callbacks on this thread. Among processes, only those of nodes are ours. */
  synchronized void watchThisLoop() {
    if (!isClosed) {
      watches.computeIfAbsent(
          Thread.currentThread(),
          loop -> Callbacks.watch(isInOneProcess ? this::ofNoNode : ofApplication -> {}));
    }
  }

  synchronized void close() {
    isClosed = true;
    watches.values().forEach(Runnable::run);
    watches.clear();
  }

  /**
   * Logs a failure, and stops its node. A caller that sees the node stopped finds the failure, and
   * a caller that gets the failure finds the node stopped.
   */
  void add(Failure failure, Runnable stop) {
    if (!isInOneProcess) {
      addAmongProcesses(failure, stop);
      return;
    }
    CompletableFuture<Void> isTold = new CompletableFuture<>();
    keep(new Unthrown(failure, isTold));
    try {
      failure.log();
    } finally {
      try {
        stop.run();
      } finally {
        isTold.complete(null);
      }
    }
  }

  /** The exception handler of the Vertx hears of an exception that stops a node, and of no other. */
  private static void addAmongProcesses(Failure failure, Runnable stop) {
    Context current = Vertx.currentContext();
    Handler<Throwable> handler =
        failure.kind() == Kind.STOPS && current != null ? current.owner().exceptionHandler() : null;
    try {
      stop.run();
    } finally {
      if (handler == null) {
        failure.log();
      } else {
        failure.logBriefly();
        Callbacks.reportOnContext(failure.thrown(), handler);
      }
    }
  }

  /** Logs why a node is down. A member among processes has its own ways to say that. */
  void logInOneProcess(Failure failure) {
    if (isInOneProcess && !(failure.thrown() instanceof Life.Ended)) {
      failure.log();
    }
  }

  /** Lets a waiting call throw the failure of a start or stop for which nobody waited. */
  void addLogged(Throwable thrown) {
    Failure failure = new Failure("", Kind.DOES_NOT_START, thrown);
    keep(new Unthrown(failure, CompletableFuture.completedFuture(null)));
  }

  /** A callback that fails again and again would otherwise fail call after call. */
  private synchronized void keep(Unthrown one) {
    if (unthrown.size() < MAX_UNTHROWN
        && unthrown.stream().noneMatch(earlier -> one.failure().repeats(earlier.failure()))) {
      unthrown.add(one);
      hasUnthrown.complete(null);
    }
  }

  private synchronized Unthrown takeNext() {
    Unthrown next = unthrown.poll();
    if (next != null && unthrown.isEmpty()) {
      hasUnthrown = new CompletableFuture<>();
    }
    return next;
  }

  /** Throws the oldest failure that no call has thrown, if there is one. */
  void throwNext() {
    Unthrown next = takeNext();
    if (next != null) {
      next.isTold().join();
      throw next.failure().forCaller();
    }
  }

  /** Waits for a future, unless a failure has come or comes first; then it throws that. */
  <T> T await(Future<T> future, Duration limit) {
    if (isInOneProcess) {
      ofAwaited.adopt(future);
    }
    CompletableFuture<T> result = future.toCompletionStage().toCompletableFuture();
    if (isInOneProcess && result.isDone()) {
      callbacks.awaitRunning(); // otherwise ours runs after the earlier ones
    }
    long endNanos = System.nanoTime() + limit.toNanos();
    do {
      waitFor(CompletableFuture.anyOf(result, hasUnthrown), endNanos, limit);
      throwNext(); // unless another thread was quicker
    } while (!result.isDone());
    if (future.failed()) {
      throw new IllegalStateException(
          "the awaited future failed: " + future.cause().getMessage(), future.cause());
    }
    return future.result();
  }

  /** Waits this long without an event loop, and then throws a failure if there is one. */
  void sleep(Duration duration) {
    try {
      TimeUnit.NANOSECONDS.sleep(duration.toNanos());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", interrupted);
    }
    throwNext();
  }

  /** Waits until a future has ended, whatever else fails: a failed cluster can be read and repaired. */
  static void awaitEnd(Future<?> future, Duration limit) {
    waitFor(
        future.toCompletionStage().toCompletableFuture(),
        System.nanoTime() + limit.toNanos(),
        limit);
  }

  private static void waitFor(CompletableFuture<?> event, long endNanos, Duration limit) {
    try {
      event.handle((value, cause) -> value).get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException late) {
      throw new IllegalStateException("no result within " + limit.toSeconds() + " s", late);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", interrupted);
    }
  }
}
