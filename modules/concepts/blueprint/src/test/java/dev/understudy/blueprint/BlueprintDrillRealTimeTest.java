package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Judges only what holds under any delay. */
@Tag("thorough")
class BlueprintDrillRealTimeTest {
  @Test
  @DisplayName("On event loops, a quorum with epochs loses and overwrites nothing in a partition")
  void partition() {
    Blueprint design = new Combination("quorum", "Raft", "epoch").blueprint(Duration.ofSeconds(1));
    try (Cluster cluster = Cluster.local()) {
      Cost cost = BlueprintDrill.of(design, Failure.PARTITION)
          .withFaultTime(Duration.ofSeconds(3))
          .play(cluster);
      assertThat(cost.acknowledged()).isPositive();
      assertThat(cost.lost() + cost.overwritten()).isZero();
      assertThat(cost.history()).isInstanceOf(Verdict.Linearizable.class);
      assertThat(cost.hasConverged()).isTrue();
    }
  }
}
