package dev.understudy.blueprint;

/** What keeps a former leader from writing to the shared storage. */
public enum FenceKind {
  /** The node "power" reboots every member that does not answer a new leader. */
  STONITH("power"),

  /** A leader needs a lease from the node "lock". */
  LEASE("lock"),

  /** The node "storage" refuses writes of an earlier epoch. */
  EPOCH(Blueprint.STORAGE);

  private final String node;

  FenceKind(String node) {
    this.node = node;
  }

  /** The name of the fence's node, which can crash or be cut off like any other. */
  public String node() {
    return node;
  }
}
