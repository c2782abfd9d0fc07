package dev.understudy.election;

import dev.understudy.cluster.Node;
import dev.understudy.election.suite.BullyElectionSuite;
import java.time.Duration;

/** The suite of the exercise, on our own class. */
class TermBullyElectionTest extends BullyElectionSuite {
  @Override
  protected Node node(Duration timeout) {
    return new TermBullyNode(timeout);
  }
}
