package dev.understudy.cluster;

import java.util.List;

/** A node as its {@link Placement} sees it. Any thread may call these methods. */
public final class PlacedNode {
  private final Node node;

  PlacedNode(Node node) {
    this.node = node;
  }

  /** The number of the last durable record in its journal. On a sound disk it never falls. */
  public long durableLsn() {
    return node.journal().durableLsn();
  }

  /** As {@link Node#mayRejoinEmpty}. */
  public boolean mayRejoinEmpty() {
    return node.mayRejoinEmpty() && (node.guest == null || node.guest.node().mayRejoinEmpty());
  }

  /** As {@link Node#decidingMembers}. */
  public List<String> decidingMembers() {
    return node.decidingMembers();
  }

  /** Stops the node. {@link Cluster#failure} then returns the cause. */
  public void stop(Throwable cause) {
    node.life.fail(cause);
  }
}
