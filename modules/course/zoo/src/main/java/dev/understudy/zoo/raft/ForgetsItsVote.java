package dev.understudy.zoo.raft;

import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** Answers before its term and its vote are on disk, and never writes them. */
public final class ForgetsItsVote extends RaftNode {
  /** A node as {@link RaftProtocol} makes them. */
  public ForgetsItsVote() {
    super(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected void persist(HardState state) {}
}
