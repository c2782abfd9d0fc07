package dev.understudy.blueprint;

import dev.understudy.fencing.EpochFence;
import dev.understudy.fencing.LeaseFence;
import dev.understudy.fencing.StonithFence;

/** Our three fences, which keep a former leader from writing to the shared storage. */
public enum FenceKind {
  /** The node "power" reboots every member that does not answer a new leader. */
  STONITH(StonithFence.NODE),

  /** A leader needs a lease from the node "lock". */
  LEASE(LeaseFence.NODE),

  /** The node "storage" refuses writes of an earlier epoch. */
  EPOCH(EpochFence.NODE);

  private final String node;

  FenceKind(String node) {
    this.node = node;
  }

  /** The name of the fence's node, which can crash or be cut off like any other. */
  public String node() {
    return node;
  }
}
