package dev.understudy.zoo.raft;

import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** Commits an entry of an earlier term when a majority has it (Raft, Figure 8). */
public final class CommitsEarlierTerms extends RaftNode {
  /** A node as {@link RaftProtocol} makes them. */
  public CommitsEarlierTerms() {
    super(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected boolean mayCommit(long term) {
    return true;
  }
}
