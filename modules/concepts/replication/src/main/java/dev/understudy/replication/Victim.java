package dev.understudy.replication;

/** The replica that fails in a {@link ReplicationDrill}. */
public enum Victim {
  /** The leader. */
  LEADER,
  /** A follower. */
  FOLLOWER
}
