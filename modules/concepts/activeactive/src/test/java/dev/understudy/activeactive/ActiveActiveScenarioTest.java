package dev.understudy.activeactive;

import dev.understudy.activeactive.scenario.ActiveActiveScenarios;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import java.util.List;

class ActiveActiveScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return ActiveActiveScenarios.all();
  }
}
