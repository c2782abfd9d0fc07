package dev.understudy.zoo.raft;

import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** Votes for a candidate whose log is behind its own. */
public final class VotesForAnybody extends RaftNode {
  /** A node as {@link RaftProtocol} makes them. */
  public VotesForAnybody() {
    super(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected boolean isUpToDate(long lastIndex, long lastTerm) {
    return true;
  }
}
