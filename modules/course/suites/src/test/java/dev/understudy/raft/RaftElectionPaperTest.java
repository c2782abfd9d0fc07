package dev.understudy.raft;

import dev.understudy.cluster.Node;
import dev.understudy.raft.suite.RaftElectionSuite;
import dev.understudy.zoo.raft.chaos.RaftProtocol;

/** The rules of the paper about elections: {@link RaftNode} passes the suite of the exercise. */
class RaftElectionPaperTest extends RaftElectionSuite {
  @Override
  protected Node node() {
    return new RaftNode(RaftProtocol.ELECTION_TIMEOUT, RaftProtocol.MAX_BATCH);
  }
}
