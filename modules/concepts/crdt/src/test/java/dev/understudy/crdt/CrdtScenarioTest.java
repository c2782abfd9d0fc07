package dev.understudy.crdt;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.crdt.scenario.CrdtScenarios;
import java.util.List;

class CrdtScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return CrdtScenarios.all();
  }
}
