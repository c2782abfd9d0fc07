package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.raft.scenario.RaftScenarios;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RaftScenarioTest extends ScenarioContract {
  @Override
  protected List<Scenario> scenarios() {
    return RaftScenarios.all();
  }

  @Test
  @DisplayName("§5.4.2 Figure 8 loses a committed entry if a leader counts those of earlier terms")
  void figureEightWithoutTheRule() {
    Scenario story = RaftScenarios.figureEight(() -> new RaftNode(Duration.ofMillis(150), 1) {
      @Override
      protected boolean mayCommit(long term) {
        return true;
      }
    });
    assertThat(story.run(1).verdict().seen()).contains("RF4 Leader Completeness");
  }
}
