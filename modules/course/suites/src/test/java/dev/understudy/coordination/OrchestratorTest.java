package dev.understudy.coordination;

import dev.understudy.coordination.suite.SelfHealingOrchestratorSuite;
import java.time.Duration;
import java.util.function.Consumer;

/** {@link Orchestrator} passes the suite of the exercise. */
class OrchestratorTest extends SelfHealingOrchestratorSuite {
  @Override
  protected void start(Coordination session, Consumer<String> replace, Duration patience) {
    new Orchestrator(session, replace, patience).start();
  }
}
