package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cyrene misses a write, and byzantium, which has acknowledged it, loses its disk. */
class SafeSurveyScenarioTest extends WithCluster {
  private static final Duration A_WHILE = Duration.ofSeconds(4);

  @ParameterizedTest
  @EnumSource(names = {"EPOCH", "LEASE", "STONITH"})
  @DisplayName("A deployment waits for the only copy of a write")
  void waits(Fencing fencing) {
    Deployment deployment = new Deployment(cluster, new Deployment.Plan(Mode.QUORUM, fencing));
    Client alice = loseLeaderAndDisk(deployment);
    assertThat(cluster.leaders()).isEmpty();

    cluster.restart("athens");
    assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
  }

  @Test
  @DisplayName("So does an orchestrator that a program creates itself")
  void plainOrchestratorWaits() {
    Client alice = loseLeaderAndDisk(new Deployment(
        cluster, new Deployment.Plan(Mode.QUORUM, Fencing.EPOCH), Orchestrator::new));
    assertThat(cluster.leaders()).isEmpty();

    cluster.restart("athens");
    assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "SEMI_SYNC"})
  @Tag("thorough")
  @DisplayName("A mode that may lose writes does not wait")
  void otherModes(Mode mode) {
    loseLeaderAndDisk(new Deployment(cluster, new Deployment.Plan(mode, Fencing.EPOCH)));
    assertThat(cluster.leaders()).containsExactly("cyrene");
  }

  @Test
  @DisplayName(
      "A write survives that is acknowledged with a new disk, after the old one has promised")
  void duringSurvey() {
    Deployment deployment =
        new Deployment(cluster, new Deployment.Plan(Mode.QUORUM, Fencing.EPOCH));
    Client alice = cluster.join("alice", new Client("athens"));
    cluster.runFor(A_WHILE);
    long lag = cluster.begin(new Fault.Broken("athens", "byzantium"));
    cluster.await(alice.put("shop", "open")); // makes cyrene the candidate
    cluster.partition("athens", "cyrene orchestrator " + String.join(" ", Deployment.OBSERVERS));
    Duration delay = Duration.ofMillis(250);
    cluster.begin(
        new Fault.Delay(new Fault.Traffic("orchestrator", "cyrene", "Survey"), delay, delay, 0));
    cluster.runUntil(() -> deployment.replica("byzantium").epoch().number() > 1, A_WHILE);
    cluster.runFor(Duration.ofMillis(20));
    loseDisk();
    cluster.end(lag);
    assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();

    cluster.runFor(A_WHILE);
    assertThat(cluster.await(deployment.client("bob").get("toy"))).isEqualTo(Outcome.ok("bear"));
  }

  private Client loseLeaderAndDisk(Deployment deployment) {
    Client alice = deployment.client("alice");
    cluster.await(alice.put("shop", "open"));
    cluster.runFor(Duration.ofMillis(100));
    cluster.cut("athens", "cyrene");
    assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
    cluster.crash("athens");
    loseDisk();
    cluster.runFor(A_WHILE);
    cluster.heal();
    return alice;
  }

  private void loseDisk() {
    cluster.crash("byzantium");
    cluster.loseDisk("byzantium");
    cluster.restart("byzantium");
  }
}
