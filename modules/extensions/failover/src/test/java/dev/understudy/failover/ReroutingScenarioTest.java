package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.Detection;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.Rerouting;
import dev.understudy.replication.Mode;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** How a client finds the new leader. */
class ReroutingScenarioTest {
  /** From the crash of the leader until a client, which has just used its address, is served. */
  private static Duration outage(Rerouting rerouting) {
    Plan plan = new Plan(Mode.QUORUM, Fencing.EPOCH, Detection.QUICK, rerouting, Duration.ZERO);
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment deployment = new Deployment(cluster, plan);
      Client alice = deployment.client("alice");
      cluster.await(alice.put("toy", "left paw"));
      cluster.crash("athens");
      Duration crashed = cluster.now();
      Future<Outcome<String>> next = alice.put("toy", "right paw");
      cluster.runUntil(next::isComplete, Duration.ofSeconds(12));
      assertThat(next.result()).isEqualTo(Outcome.ok("left paw"));
      return cluster.now().minus(crashed);
    }
  }

  @Test
  @DisplayName(
      "A cached DNS answer outlives the old leader; a load balancer or a moved address does not wait")
  void timeToLive() {
    Duration balancer = outage(Rerouting.LOAD_BALANCER);
    Duration address = outage(Rerouting.FLOATING_ADDRESS);
    Duration dns = outage(Rerouting.DNS);
    assertThat(balancer).isLessThan(Duration.ofSeconds(2));
    assertThat(address).isLessThan(Duration.ofSeconds(2));
    assertThat(dns)
        .isBetween(Rerouting.TIME_TO_LIVE.minusMillis(100), Rerouting.TIME_TO_LIVE.plusSeconds(3));
  }
}
