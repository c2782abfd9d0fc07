package dev.understudy.raft.internal;

/** An exception with which a member refuses to run its release of a state machine. */
public interface ReleaseRefusal {
  /** True if an earlier release does not start, because it would lose or change data. */
  boolean isRollback();
}
