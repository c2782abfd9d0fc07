package dev.understudy.raft;

import dev.understudy.cluster.Node;
import dev.understudy.raft.suite.RaftReplicationSuite;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** The rules of the paper about replication: {@link RaftNode} passes the suite of the exercise. */
class RaftReplicationPaperTest extends RaftReplicationSuite {
  @Override
  protected Node node() {
    return new RaftNode(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }

  @Override
  protected boolean skipsConfirmedEntries() {
    return true;
  }
}
