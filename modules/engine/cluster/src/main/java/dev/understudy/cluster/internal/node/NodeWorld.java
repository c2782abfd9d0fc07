package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.codec.MessageTypes;
import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.WatchedWorld;
import dev.understudy.sim.Network;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What a running node needs from its world, in virtual and in real time. */
public interface NodeWorld extends WatchedWorld {
  /** Separates the name of a node from what distinguishes its sessions. */
  char SESSION = '~';

  /** Called before a thread from outside accesses a node. */
  void enter();

  Network network();

  /** Names a cluster of one process in its backups; "" before the first one. */
  AtomicReference<String> backupOwner();

  /**
   * All members, if a fixed list names them; empty if the members are the nodes that start here.
   */
  default List<String> members() {
    return List.of();
  }

  /** The name under which this start of a node sends requests. */
  default String newSession(String node) {
    return node;
  }

  /** The receiver of a message to this name, as the trace shows it: a resident's is its node. */
  String receiverOf(String name);

  /** Throws an {@link IllegalArgumentException} if processes could not carry such messages. */
  default void expect(String node, Class<?> type, boolean isForMembersOnly) {
    MessageTypes.check(type);
  }

  /** Why this request cannot be sent to every member; empty if it can. */
  default Optional<String> objection(ClientMessage.Request request) {
    return Optional.empty();
  }

  /** True if the nodes run on an application's own Vertx. */
  default boolean isEmbedded() {
    return false;
  }

  /** What is known about why members do not answer. */
  default List<String> troubles() {
    return List.of();
  }

  /** The event bus address of a node. */
  String address(String node);

  /** Puts a message on the network; {@code home} is the Vertx of its sender. */
  void transmit(Vertx home, Envelope envelope);

  /** Hands a message to its receiver, past the network and whatever has become of its sender. */
  void deliver(Envelope envelope);

  /** A promise for code that calls a node from outside; one of these, unless it has a context. */
  default <T> Promise<T> promiseForCaller(Callbacks callbacks) {
    return callbacks.promise();
  }

  /** Completes the promise of a caller. A waiting cluster sees what its callbacks throw. */
  default <T> T callBack(Supplier<T> completion) {
    return completion.get();
  }

  /** Tells the user of an exception, and runs what stops its node. */
  void failed(Failure failure, Runnable stop);

  /** Called when a disk has stopped its node. In a simulation, that is a fault like any other. */
  default void diskFailed(String node, Throwable reason) {}

  /** Called on the event loop of a node that starts. A simulated world watches its own thread. */
  default void watchThisLoop() {}

  /**
   * Runs an action after a delay, also if the caller crashes or this world closes. A simulation runs
   * it as it closes.
   */
  void afterEvenIfClosed(Duration delay, Runnable action);

  /** True for a simulation that has closed. */
  default boolean hasTimeEnded() {
    return false;
  }

  /** Called when a node has handled the events of a turn. */
  default void turnEnded() {}

  /** Runs work that must not hold up the calling node, and completes on that node's loop. */
  <T> Future<T> offload(String node, Vertx home, Supplier<T> work);
}
