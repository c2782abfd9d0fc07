package dev.understudy.zoo.raft;

import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** Begins a new term at every election timeout, without asking whether it could win. */
public final class SkipsPreVote extends RaftNode {
  /** A node as {@link RaftProtocol} makes them. */
  public SkipsPreVote() {
    super(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected void onElectionTimeout() {
    startElection();
  }
}
