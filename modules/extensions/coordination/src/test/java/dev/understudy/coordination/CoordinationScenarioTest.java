package dev.understudy.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.coordination.scenario.CoordinationScenarios;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CoordinationScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return CoordinationScenarios.all();
  }

  @Test
  @DisplayName("A writer that is paused after its first write has another one left")
  void shortestTurn() {
    assertThat(scenarios().get(0).run(25).verdict().holds()).isTrue(); // draws the fewest writes
  }
}
