package dev.understudy.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Where the nodes of a cluster run when they do not share one process, and how messages reach those
 * that run elsewhere. The module {@code distributed} implements it.
 */
public interface Placement {
  /** The names of all members, in the same order in every process. */
  List<String> members();

  /** The listed processes that are not members, such as a storage. */
  default List<String> attached() {
    return List.of();
  }

  /** The name of this process. */
  String process();

  /** Empty if the cluster is not founded yet, or this process does not know which one it is. */
  default String clusterId() {
    return "";
  }

  /** The Vertx on which this node of this process runs. */
  Vertx vertx(String node);

  /**
   * The folder with the durable data of this node, from which it restarts; empty if it keeps none.
   *
   * @throws IllegalArgumentException if the node belongs to another process
   */
  Optional<Path> folder(String node);

  /** The folder for the journal of a node that is attached here; empty in a client's process. */
  default Optional<Path> folderOfAttached(String node) {
    return Optional.empty();
  }

  /** How often this node has started in all processes so far, this time included. */
  int nextIncarnation(String node);

  /** The number of this node's disk: 1 unless an operator has given it a new one. */
  default int disk(String node) {
    return 1;
  }

  /** A name that no other disk of this node has had; empty if the number of the disk is one. */
  default Optional<String> diskId(String node) {
    return Optional.empty();
  }

  /** Called before {@link Cluster#loseDisk} empties the folder of this node. */
  default void onDiskLost(String node) {}

  /**
   * Called on the loop of a node when its journal is open. The node starts when the result
   * succeeds, which must be on that loop.
   */
  default Future<Void> onOpened(String name, PlacedNode node) {
    return Future.succeededFuture();
  }

  /** True if a message between these nodes has to leave the process. */
  boolean isRemote(String from, String to);

  /** Sends a message to a node that runs elsewhere. It may get lost. */
  void send(Envelope envelope);

  /**
   * Prepares for messages of this type, a record or a sealed interface, to this node.
   *
   * @throws IllegalArgumentException if they cannot travel between processes
   */
  default void expect(String node, Class<?> type, boolean isForMembersOnly) {}

  /** The name under which other processes find a node of this one. */
  default String qualified(String name) {
    return name;
  }

  /** Why this request cannot be sent to every member; empty if it can. */
  default Optional<String> objection(ClientMessage.Request request) {
    return Optional.empty();
  }

  /** What is known about why members do not answer, one sentence for each. */
  default List<String> troubles() {
    return List.of();
  }

  /** The version of this library on each member, when it was last heard. */
  default SortedMap<String, String> versions() {
    return Collections.emptySortedMap();
  }

  /** The highest format level that all members are known to work with. */
  default int commonFormatLevel() {
    return 1;
  }

  /** The highest format level that this member is known to work with. */
  default int formatLevelOf(String member) {
    return 1;
  }

  /** Records durably that the folder of this process's member needs this format level. */
  default void raiseFormatLevel(int level) {}

  /** The context on which messages from other processes arrive, if a node may share its event loop. */
  default Optional<Context> networkContext() {
    return Optional.empty();
  }

  /** The processes to which this one's messages are dropped. */
  default List<String> cuts() {
    return List.of();
  }

  /** The number of messages that this process has dropped, outgoing and incoming. */
  default long dropped() {
    return 0;
  }

  /** Sets the receiver for messages from other processes. */
  void onArrival(Consumer<Envelope> arrival);

  /** Releases the locks and files of this process; called when its cluster is closed. */
  void close();
}
