package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EmptyLeaderScenarioTest extends WithCluster {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @ParameterizedTest
  @EnumSource
  @DisplayName("A leader that restarts empty before anybody misses it is replaced, and catches up")
  void isReplaced(Mode mode) {
    Deployment deployment = new Deployment(cluster, new Deployment.Plan(mode, Fencing.EPOCH));
    Client alice = deployment.client("alice");
    cluster.await(alice.put("toy", "bear"));
    for (int round = 0; round < 2; round++) {
      cluster.runFor(SECOND);
      String old = deployment.orchestrator().leader();
      loseDisk(old);
      assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
      cluster.runFor(SECOND);
      String next = deployment.orchestrator().leader();
      assertThat(next).isNotEqualTo(old);
      assertThat(deployment.replica(old).log())
          .isEqualTo(deployment.replica(next).log());
    }
  }

  @Test
  @DisplayName("The answer of the emptied leader does not complete a quorum")
  void waitsForTheOtherCopy() {
    Deployment deployment =
        new Deployment(cluster, new Deployment.Plan(Mode.QUORUM, Fencing.EPOCH));
    Client alice = deployment.client("alice");
    cluster.cut("athens", "cyrene");
    assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
    cluster.crash("byzantium");
    loseDisk("athens");
    cluster.runFor(SECOND.multipliedBy(4));
    assertThat(deployment.orchestrator().leader()).isEqualTo("athens");
    cluster.heal();
    cluster.restart("byzantium");
    assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
  }

  private void loseDisk(String name) {
    cluster.crash(name);
    cluster.loseDisk(name);
    cluster.restart(name);
  }
}
