package dev.understudy.election;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.election.scenario.ElectionScenarios;
import java.util.List;

class ElectionScenarioTest extends ScenarioContract {

  @Override
  protected List<Scenario> scenarios() {
    return ElectionScenarios.all();
  }
}
