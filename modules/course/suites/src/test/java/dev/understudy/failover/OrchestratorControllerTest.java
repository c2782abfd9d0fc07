package dev.understudy.failover;

import dev.understudy.cluster.Node;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.suite.FailoverControllerSuite;

/** Our own orchestrator before the suite that judges the exercise on failover controllers. */
class OrchestratorControllerTest extends FailoverControllerSuite {
  @Override
  protected Node controller(Settings settings) {
    return new Orchestrator(settings);
  }

  /** It serves every mode, so it asks for one member of each write quorum: two of four will do. */
  @Override
  protected int tooFew(int members) {
    return (members - 1) / 2;
  }
}
