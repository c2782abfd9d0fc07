package dev.understudy.cluster;

import dev.understudy.cluster.internal.node.Guest;
import java.util.List;

/** A node as its {@link Placement} sees it. Any thread may call these methods. */
public final class PlacedNode {
  private final Node node;

  PlacedNode(Node node) {
    this.node = node;
  }

  /** The number of the last durable record in its journal. On a sound disk it never falls. */
  public long durableLsn() {
    return node.instance.storage().journal().durableLsn();
  }

  /** As {@link Node#mayRejoinEmpty}. */
  public boolean mayRejoinEmpty() {
    Guest guest = node.instance.guest();
    return node.mayRejoinEmpty() && (guest == null || guest.node().verticle().mayRejoinEmpty());
  }

  /** As {@link Node#decidingMembers}. */
  public List<String> decidingMembers() {
    return node.decidingMembers();
  }

  /** Stops the node. {@link Cluster#failure} then returns the cause. */
  public void stop(Throwable cause) {
    node.instance.life().fail(cause);
  }
}
