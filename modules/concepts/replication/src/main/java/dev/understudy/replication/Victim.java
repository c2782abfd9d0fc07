package dev.understudy.replication;

/** The replica that fails in a drill. */
public enum Victim {
  /** The leader. */
  LEADER,
  /** A follower. */
  FOLLOWER
}
