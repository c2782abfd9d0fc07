package dev.understudy.zoo.raft;

import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** Leads on though no majority replies. */
public final class SkipsCheckQuorum extends RaftNode {
  /** A node as {@link RaftProtocol} makes them. */
  public SkipsCheckQuorum() {
    super(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected void checkQuorum() {
    cancelTimer("election"); // or that of its candidacy would end its leadership
  }
}
