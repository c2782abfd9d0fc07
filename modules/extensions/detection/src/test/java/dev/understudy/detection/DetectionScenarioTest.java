package dev.understudy.detection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.detection.HealthChecker.Opinion;
import dev.understudy.detection.scenario.DetectionScenarios;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What observers say about a server that crashes, pauses and loads its data. */
class DetectionScenarioTest extends ScenarioContract {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Override
  protected List<Scenario> scenarios() {
    return DetectionScenarios.all();
  }

  @Test
  @DisplayName("An answer that comes too late is a failed check: an overloaded server is suspected")
  void lateAnswers() {
    try (Cluster cluster = Cluster.simulated(1)) {
      DetectionScenarios.start(
          cluster, Duration.ZERO, () -> FixedTimeout.afterMissedChecks(SECOND, SECOND, 3));
      cluster.runFor(SECOND.multipliedBy(3));
      assertThat(DetectionScenarios.suspecting(cluster)).isZero();
      cluster.slow("athens", Duration.ofMillis(300)); // three checks a second, the limit is 500 ms
      cluster.runFor(SECOND.multipliedBy(10));
      assertThat(DetectionScenarios.suspecting(cluster)).isPositive();
    }
  }

  @Test
  @DisplayName("A process that never answered is suspected too")
  void neverAnswered() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new Server(Duration.ZERO), "athens");
      cluster.crash("athens");
      cluster.start(
          () -> new HealthChecker(
              "athens", SECOND, SECOND, FixedTimeout.afterMissedChecks(SECOND, SECOND, 3)),
          "byzantium");
      cluster.runFor(Duration.ofMillis(3900));
      assertThat(cluster.state("byzantium", Opinion.class).isSuspected()).isFalse();
      cluster.runFor(Duration.ofMillis(200));
      assertThat(cluster.state("byzantium", Opinion.class).isSuspected()).isTrue();
    }
  }
}
