package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.WithCluster;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PostgresPatroniScenarioTest extends WithCluster {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  @DisplayName("Patroni stops a primary before its key expires; if it hangs, only a watchdog does")
  void demotion() {
    assertThat(writesOfTwoPrimaries(new PostgresPatroni(Mode.ASYNC))).isZero();
    RealSystem hanging = new PostgresPatroni().withHangingAgent().orElseThrow();
    assertThat(writesOfTwoPrimaries(hanging)).isPositive();
    assertThat(writesOfTwoPrimaries(hanging.with("watchdog.mode", "required"))).isZero();
  }

  private static int writesOfTwoPrimaries(RealSystem system) {
    return Measurement.of(system).run(Failure.PARTITION, 1).splitBrain();
  }

  @Test
  @DisplayName("A short ttl shortens loop_wait to fit, and then retry_timeout, but not for good")
  void timeoutsFit() {
    RealSystem shortest = new PostgresPatroni().with("ttl", "20");
    assertThat(shortest.settings())
        .containsEntry("loop_wait", "1")
        .containsEntry("retry_timeout", "9");
    assertThat(shortest.with("ttl", "25").settings())
        .containsEntry("loop_wait", "5")
        .containsEntry("retry_timeout", "10");
    assertThat(shortest.with("retry_timeout", "3").settings()).containsEntry("loop_wait", "10");
    assertThatThrownBy(() -> shortest.with("ttl", "19")).hasMessageContaining("from 20 to 120");
  }

  @Test
  @DisplayName("With the shortest ttl a standby takes over after 20 s, and never too early")
  void shortestTtl() {
    for (Mode mode : List.of(Mode.ASYNC, Mode.QUORUM)) {
      Measurement measured =
          Measurement.of(new PostgresPatroni(mode).with("ttl", "20")).play(1);
      assertThat(measured.violations()).isEmpty();
      assertThat(measured.splitBrains()).isZero();
      assertThat(measured.rtoMillis().max().orElseThrow()).isBetween(19_000.0, 23_000.0);
    }
  }

  @Test
  @DisplayName("Without etcd there is no primary")
  void withoutEtcd() {
    new PostgresPatroni(Mode.ASYNC).start(cluster, List.of());
    cluster.runFor(MINUTE);
    assertThat(cluster.await(cluster.client("alice").put("x", "1")).isOk()).isTrue();
    cluster.crash("etcd");
    cluster.runFor(MINUTE);
    assertThat(cluster.await(cluster.client("alice").put("x", "2")).isOk()).isFalse();
    cluster.restart("etcd");
    cluster.runFor(MINUTE);
    assertThat(cluster.await(cluster.client("alice").put("x", "3")).isOk()).isTrue();
  }

  @Test
  @DisplayName("A standby that is behind another one leaves the key to that")
  void mostRecent() {
    PostgresPatroni system = new PostgresPatroni(Mode.ASYNC);
    for (String behind : List.of("byzantium", "cyrene")) {
      useSeed(1);
      system.start(cluster, List.of());
      cluster.cut("athens", behind);
      assertThat(cluster.await(cluster.client("alice").put("x", "1")).isOk()).isTrue();
      cluster.runFor(Duration.ofSeconds(1));
      cluster.crash("athens");
      cluster.runFor(MINUTE);
      assertThat(system.leader(cluster)).isNotIn("athens", behind, "");
    }
  }

  @Test
  @DisplayName(
      "With a synchronous standby, one that may lack acknowledged writes waits for the other")
  void synchronousStandby() {
    assertThat(leaderWithoutTheSynchronousStandby(Mode.QUORUM)).isNotEqualTo("byzantium");
    assertThat(leaderWithoutTheSynchronousStandby(Mode.ASYNC)).isEqualTo("byzantium");
  }

  private String leaderWithoutTheSynchronousStandby(Mode mode) {
    PostgresPatroni system = new PostgresPatroni(mode);
    useSeed(1);
    system.start(cluster, List.of());
    cluster.cut("athens", "byzantium");
    assertThat(cluster.await(cluster.client("alice").put("x", "1")).isOk()).isTrue();
    cluster.crash("athens");
    cluster.crash("cyrene");
    cluster.runFor(MINUTE);
    return system.leader(cluster);
  }

  @Test
  @DisplayName("Synchronous mode waits for a chosen standby, and goes on alone unless it is strict")
  void strict() {
    RealSystem synchronous = new PostgresPatroni().with("synchronous_mode", "on");
    assertThat(WeakSpots.measure(synchronous, 1).onLastCopy()).isPositive();
    WeakSpots strict = WeakSpots.measure(synchronous.with("synchronous_mode_strict", "on"), 1);
    assertThat(strict.onLastCopy()).isZero();
    assertThat(strict.stall().orElseThrow().toSeconds()).isBetween(30L, 42L);
  }

  @Test
  @DisplayName("Writes wait for a silent standby until the first loop after ttl")
  void silentStandby() {
    RealSystem patient = new PostgresPatroni(Mode.QUORUM).with("ttl", "40");
    assertThat(WeakSpots.measure(patient, 1).stall().orElseThrow().toSeconds()).isBetween(40L, 52L);
  }
}
