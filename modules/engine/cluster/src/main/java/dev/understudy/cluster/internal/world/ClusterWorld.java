package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.node.AfterChange;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.NodeWorld;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** What a cluster needs from its {@code Vertx}, in virtual and in real time. */
public interface ClusterWorld extends NodeWorld, AutoCloseable {
  /** Called for every lost envelope. */
  @FunctionalInterface
  interface DropListener {
    void dropped(Envelope envelope, String reason);
  }

  /** The seed, or 0 if this world has none. */
  long seed();

  void onDrop(DropListener listener);

  LongSupplier nanosOf(String node);

  Clock wallClockOf(String node);

  RandomGenerator randomOf(String purpose);

  /**
   * How often a node has started, this time included. {@code started} counts only the starts since
   * this cluster was created.
   */
  default int incarnation(String node, int started) {
    return started;
  }

  /** The first message has the id after this one. */
  default long firstMessageId() {
    return 0;
  }

  /** A name for a node that needs no particular one; {@code number} counts those. */
  default String newName(long number) {
    return "unnamed-" + number;
  }

  /** Throws a failure that no waiting call has thrown yet. A simulated world does that as it runs. */
  default void throwFailure() {}

  /** True if the current thread may let time pass. */
  boolean mayWait();

  /** Throws an {@link IllegalStateException} if the current thread must not wait. */
  default void checkMayWait() {}

  /**
   * Changes faults or starts nodes. Changes take place one after the other, and must not wait. In
   * real time a caller that may wait then does so, until the nodes have stopped or started.
   */
  default <T> T change(Supplier<T> change) {
    return AfterChange.of(change);
  }

  /** A {@link #change} without a result. */
  default void atomically(Runnable change) {
    change(() -> {
      change.run();
      return null;
    });
  }

  /** In a {@link #change}: waits for these starts, unless a node has ordered them. */
  default void awaitStarts(List<Future<?>> starts) {
    await(Future.all(starts));
  }

  /** In a {@link #change}: runs an action when no handler of this crashed node runs any more. */
  default void afterLastTurn(String name, Runnable action) {
    action.run();
  }

  /** Like {@link #after}, also if the caller is a node that crashes or pauses in the meantime. */
  default void afterDetached(Duration delay, Runnable action) {
    after(delay, action);
  }

  /** Creates nodes, which may take a while, and deploys them. The caller does not wait. */
  Future<?> deployLater(Supplier<List<NodeCore>> prepared);

  /** Deploys nodes that are prepared; the future completes when all have started. */
  default Future<?> deployAll(List<NodeCore> nodes) {
    List<Future<?>> starts =
        nodes.stream().<Future<?>>map(it -> deploy(it.self(), it)).toList();
    return starts.size() == 1 ? starts.get(0) : Future.all(starts);
  }

  /** A promise whose future calls back on the current context, if there is one. */
  <T> Promise<T> promiseOnCallersContext();

  /** Where to call a listener that has no context of its own; null to call it at once. */
  default Context contextForListeners() {
    return null;
  }

  /** Stops a node for good. The caller does not wait. */
  Future<Void> undeploy(String name, NodeCore node);

  /** Like {@link #close}, but the caller does not wait. */
  Future<Void> shutdown();

  /** Creates a journal on a disk of the node's own, which survives the node's crashes. */
  Journal newJournal(String node, boolean isClient);

  /** Deploys a node; the future completes when it has started. */
  Future<?> deploy(String name, NodeCore node);

  /**
   * Waits for a deployment or lets it continue in the background. A failure is thrown or reported.
   */
  void launched(Future<?> deployment, Consumer<Throwable> onFailure);

  /** Throws an {@link IllegalArgumentException} if this world cannot cause this fault. */
  void check(Fault fault);

  void crash(String name, NodeCore node);

  void pause(String name, NodeCore node);

  void resume(String name, NodeCore node);

  /** Reads the state of a node while none of its handlers is running. */
  <T> T inspect(NodeCore node, Supplier<T> reader);

  /** Like {@link #inspect}, for a node that has started, and without waiting. */
  default <T> Future<T> inspectLater(NodeCore node, Supplier<T> reader) {
    return Future.succeededFuture(reader.get());
  }

  /** Adds a check for {@link #turnEnded}. */
  default void afterEachTurn(Runnable check) {
    throw new IllegalStateException(
        "in real time the nodes take their turns at the same time: use Cluster.simulated(seed)");
  }

  /** The disk under the newest journal of this node, for a fault that passed {@link #check}. */
  NodeDisk disk(String name);

  void skew(String name, Duration by);

  /** Changes the speed of a node's clock, for a fault that passed {@link #check}. */
  void drift(String name, double rate);

  /**
   * Keeps the node's event loop busy, for a fault that passed {@link #check}. The result ends it.
   */
  Runnable overload(String name, int eventsPerSecond, Duration perEvent);

  /** Runs an action after a delay in this world's time, not on a node's event loop. */
  void after(Duration delay, Runnable action);

  <T> T await(Future<T> future);

  void runFor(Duration duration);

  /** Like {@link #runFor}, but it also returns while a listener blocks the cluster's own loop. */
  default void runPastListeners(Duration duration) {
    runFor(duration);
  }

  @Override
  void close();
}
