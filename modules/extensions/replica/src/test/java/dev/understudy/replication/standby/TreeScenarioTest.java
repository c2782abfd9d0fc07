package dev.understudy.replication.standby;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.replica.scenario.TreeScenarios;
import java.util.List;

class TreeScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return TreeScenarios.all();
  }
}
