package dev.understudy.standby;

import java.util.Locale;

/** How ready a standby is to take over. */
public enum StandbyKind {
  /**
   * An in-sync member. It is certain to have every acknowledged write, and is promoted immediately.
   * A third member votes, because two nodes alone cannot distinguish a crashed leader from a broken
   * link.
   */
  HOT,

  /**
   * A standby that follows asynchronously. A person must first confirm that the leader is gone,
   * since there is no majority to decide this. Then it is promoted with the entries that it has
   * received.
   */
  WARM,

  /**
   * Nothing that is running: a machine is provided, and restored from the last backup. The result
   * is a single store, not a replica. It answers clients and recognizes repeated requests, but has
   * no epoch and no log that others could follow. To have replicas again, start a new cluster with
   * it.
   */
  COLD;

  /** The kind in words: {@code hot}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
