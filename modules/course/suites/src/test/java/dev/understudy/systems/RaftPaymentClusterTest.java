package dev.understudy.systems;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.RaftNode;
import dev.understudy.systems.suite.PaymentClusterSuite;
import java.time.Duration;

/** A good design for the capstone: Raft, in which the far member votes and never stands for election. */
class RaftPaymentClusterTest extends PaymentClusterSuite {
  private static final String[] MEMBERS = {
    "harbour-1", "market-1", "harbour-2", "market-2", "mountain-1"
  };
  private static final Duration TIMEOUT = Duration.ofMillis(1300);

  /** A leader far away would make each payment slow. */
  private static final class Voter extends RaftNode {
    Voter() {
      super(TIMEOUT);
    }

    @Override
    protected void onElectionTimeout() {}
  }

  @Override
  protected void start(Cluster cluster) {
    cluster.startEach(
        name -> name.startsWith("mountain") ? new Voter() : new RaftNode(TIMEOUT), MEMBERS);
  }

  @Override
  protected Client client() {
    return new Client(MEMBERS);
  }
}
