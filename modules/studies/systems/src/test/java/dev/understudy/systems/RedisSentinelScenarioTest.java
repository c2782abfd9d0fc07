package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.replication.Failure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RedisSentinelScenarioTest extends WithCluster {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private String leaderAfterOneSentinelLostIt(RedisSentinel system) {
    useSeed(1);
    system.start(cluster, List.of());
    cluster.cut("athens", "sentinel-1");
    cluster.runFor(MINUTE);
    return system.leader(cluster);
  }

  @Test
  @DisplayName("One Sentinel that does not reach the primary is no quorum")
  void quorum() {
    assertThat(leaderAfterOneSentinelLostIt(new RedisSentinel())).isEqualTo("athens");
    assertThat(leaderAfterOneSentinelLostIt(new RedisSentinel(1, Duration.ofSeconds(30))))
        .isNotEqualTo("athens");
  }

  @Test
  @DisplayName("A Sentinel without a majority of the others promotes nobody")
  void majority() {
    RedisSentinel system = new RedisSentinel(1, Duration.ofSeconds(30));
    system.start(cluster, List.of());
    cluster.crash("sentinel-2");
    cluster.crash("sentinel-3");
    cluster.crash("athens");
    cluster.runFor(MINUTE);
    assertThat(system.leader(cluster)).isEqualTo("athens");
  }

  @Test
  @DisplayName("The replica with the most recent data is promoted")
  void mostRecent() {
    RedisSentinel system = new RedisSentinel();
    system.start(cluster, List.of());
    cluster.cut("athens", "byzantium");
    assertThat(cluster.await(cluster.client("alice").put("x", "1")).isOk()).isTrue();
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash("athens");
    cluster.mend("athens", "byzantium");
    cluster.runFor(MINUTE);
    assertThat(system.leader(cluster)).isEqualTo("cyrene");
  }

  @Test
  @DisplayName("The Sentinels leave a failover to the one that they have elected")
  void oneFailover() {
    for (long seed = 1; seed <= 20; seed++) {
      useSeed(seed);
      new RedisSentinel().start(cluster, List.of());
      cluster.crash("athens");
      cluster.runFor(MINUTE);
      assertThat(cluster.trace().events())
          .as("seed " + seed)
          .filteredOn(
              event -> event instanceof RoleChanged change && change.role().equals("elected"))
          .hasSize(1);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("min-replicas-to-write limits the loss to min-replicas-max-lag, and no further")
  void boundedLoss() {
    RealSystem bounded = new RedisSentinel().with("min-replicas-to-write", "1");
    Measurement.Run run = Measurement.of(bounded).run(Failure.PARTITION, 1);
    assertThat(run.splitBrain()).isZero();
    assertThat(run.drill().rpo().toMillis()).isBetween(9000L, 10_200L);
  }
}
