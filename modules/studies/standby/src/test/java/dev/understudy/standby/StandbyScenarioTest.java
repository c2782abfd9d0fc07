package dev.understudy.standby;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import java.util.List;

class StandbyScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return StandbyScenarios.all();
  }
}
