package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Failure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class KafkaControllerScenarioTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final KafkaController kafka = new KafkaController();

  @Test
  @DisplayName("A dead follower stalls writes until it leaves the set, which may shrink to one")
  void inSyncReplicas() {
    WeakSpots usual = WeakSpots.measure(kafka, 1);
    assertThat(usual.stall().orElseThrow().toMillis()).isBetween(7000L, 9100L);
    assertThat(usual.onLastCopy()).isPositive();
    assertThat(WeakSpots.measure(kafka.with("min.insync.replicas", "2"), 1).onLastCopy())
        .isZero();
  }

  /** Some followers lag and miss a write; then the leader fails. */
  private static String leaderAfter(RealSystem system, String... behind) {
    try (Cluster cluster = Cluster.simulated(1)) {
      system.start(cluster, List.of());
      List.of(behind).forEach(follower -> cluster.cut("athens", follower));
      assertThat(cluster.await(cluster.client("alice").put("x", "1")).isOk()).isFalse();
      cluster.runFor(MINUTE.dividedBy(2));
      assertThat(cluster.await(cluster.client("alice").put("x", "2")).isOk()).isTrue();
      cluster.crash("athens");
      cluster.runFor(MINUTE);
      return cluster.state("controller", ControllerQuorum.Partition.class).leader();
    }
  }

  @Test
  @DisplayName("A broker that is not in sync leads only after an unclean election")
  void election() {
    assertThat(leaderAfter(kafka, "byzantium")).isEqualTo("cyrene");
    assertThat(leaderAfter(kafka, "byzantium", "cyrene")).isEmpty();
    assertThat(leaderAfter(
            kafka.with("unclean.leader.election.enable", "true"), "byzantium", "cyrene"))
        .isEqualTo("byzantium");
  }

  @Test
  @DisplayName("With acks=1 a leader that is cut off acknowledges what will be lost")
  void acknowledgements() {
    assertThat(lost(kafka)).isZero();
    assertThat(lost(kafka.with("acks", "1"))).isPositive();
  }

  private static int lost(RealSystem system) {
    return Measurement.of(system).run(Failure.PARTITION, 1).drill().lost();
  }
}
