package dev.understudy.cluster;

import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.storage.Command;
import io.vertx.core.Future;

/**
 * A client inside the node that it asks, so its requests do not travel. Like any other
 * client it gets an answer only when the change is durable and as far replicated as the protocol
 * promises. Its requests share the turns and flushes of the node. Another member may answer too, by
 * a message to the request's {@code client()}.
 *
 * <p>It may have many operations under way. It sends each of them once: if its node is not the
 * leader, they fail. An operation without an answer ends after {@link Client#DEADLINE}, or at the
 * latest after twice that: a read has then failed, and the outcome of a write is unknown.
 */
public final class Resident {
  private final NodeCore node;

  Resident(NodeCore node) {
    this.node = node;
  }

  /**
   * Executes a command. A call from the node's own event loop joins its next turn, and the future
   * completes on that loop. It succeeds with the outcome, whatever that is. If the node ends first,
   * an outside caller's outcome is unknown, and its later calls get a failed future.
   */
  public Future<Outcome<String>> execute(Command command) {
    return node.runtime().resident().execute(command);
  }

  /** True if this is the name under which its requests arrive. */
  public boolean isCalled(String someone) {
    return node.runtime().resident().isCalled(someone);
  }
}
