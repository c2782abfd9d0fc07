package dev.understudy.cluster.protocol;

/** A node that takes part in an election, so that a {@code LeaderWatch} can ask it who leads. */
public interface Elector {
  /**
   * The member that this node takes for the leader, which may be itself; "" if it knows none. It is
   * called after each turn. The leader's term is the one that this node has traced with its role.
   */
  String knownLeader();
}
