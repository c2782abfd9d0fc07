package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RestartedLeaderScenarioTest extends WithCluster {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private Deployment start(Fencing fencing) {
    Deployment deployment = new Deployment(cluster, new Deployment.Plan(Mode.ASYNC, fencing));
    cluster.runFor(SECOND);
    return deployment;
  }

  private boolean acknowledges(String member) {
    return cluster
        .await(cluster.join("insider", new Client(member)).put("toy", "bear"))
        .isOk();
  }

  @Test
  @DisplayName(
      "A replaced leader that restarts without its followers writes and acknowledges nothing")
  void replaced() {
    start(Fencing.NONE);
    cluster.crash("athens");
    cluster.runFor(SECOND.multipliedBy(2));
    cluster.partition("athens", "byzantium cyrene");
    cluster.restart("athens");
    assertThat(acknowledges("athens")).isFalse();
    assertThat(cluster.state("storage", FencedStorage.State.class).overwritten())
        .isZero();
  }

  @Test
  @DisplayName("A leader that restarts goes on once a majority has confirmed its epoch")
  void confirmed() {
    start(Fencing.NONE);
    cluster.crash("cyrene");
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(acknowledges("athens")).isTrue();
  }

  @Test
  @DisplayName("A lease confirms the epoch too, so the survivor of two needs only the witness")
  void confirmedByLease() {
    start(Fencing.WITNESS);
    cluster.crash("byzantium");
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(acknowledges("athens")).isTrue();
  }

  @Test
  @DisplayName("A crashed machine that was switched off stays down when its crash ends")
  void staysOff() {
    start(Fencing.STONITH);
    long crash = cluster.begin(new Fault.Crash("athens", null));
    cluster.runFor(SECOND.multipliedBy(5)); // the failover switches it off
    cluster.end(crash);
    cluster.runFor(SECOND);
    assertThat(cluster.isRunning("athens")).isFalse();
  }
}
