package dev.understudy.blueprint.scenario;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import java.util.List;

class FailoverScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return BlueprintScenarios.all();
  }
}
