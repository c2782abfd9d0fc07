package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Failure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MysqlSemiSyncScenarioTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static Measurement.Run cutOff(RealSystem system) {
    return Measurement.of(system).run(Failure.PARTITION, 1);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A primary that is cut off falls back and loses writes, unless it waits indefinitely")
  void fallback() {
    MysqlSemiSync mysql = new MysqlSemiSync();
    assertThat(cutOff(mysql).splitBrain()).isPositive();
    Measurement.Run fenced = cutOff(mysql.with("shutdown_script", "power_manager"));
    assertThat(fenced.splitBrain()).isZero();
    assertThat(fenced.drill().lost()).isPositive();
    assertThat(cutOff(mysql.with("rpl_semi_sync_source_timeout", "4294967295"))
            .drill()
            .lost())
        .isZero();
  }

  @Test
  @Tag("thorough")
  @DisplayName("With a shutdown script nobody is promoted until the old primary's machine is off")
  void powerOffFirst() {
    MysqlSemiSync system = new MysqlSemiSync().with("shutdown_script", "power_manager");
    try (Cluster cluster = Cluster.simulated(1)) {
      system.start(cluster, List.of());
      cluster.crash("power");
      cluster.isolate("athens");
      cluster.runFor(MINUTE);
      assertThat(system.isReplaced(cluster, "athens")).isFalse();
      cluster.restart("power");
      cluster.runFor(MINUTE);
      assertThat(system.isReplaced(cluster, "athens")).isTrue();
      assertThat(cluster.isRunning("athens")).isFalse();
    }
  }
}
