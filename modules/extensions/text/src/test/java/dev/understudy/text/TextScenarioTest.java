package dev.understudy.text;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.text.internal.TextScenarios;
import java.util.List;

class TextScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return TextScenarios.all();
  }
}
