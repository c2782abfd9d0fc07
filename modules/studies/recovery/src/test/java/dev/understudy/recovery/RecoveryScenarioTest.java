package dev.understudy.recovery;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("thorough")
class RecoveryScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return RecoveryScenarios.all();
  }
}
