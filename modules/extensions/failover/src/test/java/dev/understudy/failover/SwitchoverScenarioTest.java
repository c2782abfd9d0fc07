package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.failover.Orchestrator.Phase;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Detection;
import dev.understudy.failover.drill.FailoverRun;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.Rerouting;
import dev.understudy.replication.Mode;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Planned changes of the leader. Athens leads first. */
class SwitchoverScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static Switchover operator(FailoverRun run) {
    return run.cluster().join("operator", new Switchover("router", "orchestrator"));
  }

  private static long lost(FailoverRun run) {
    List<Command> kept =
        run.deployment().replica(run.deployment().orchestrator().leader()).log().stream()
            .filter(entry -> entry.request() != null)
            .map(entry -> entry.request().command())
            .toList();
    History<Command, String> history = History.of(run.cluster().trace());
    return history.operations().stream()
        .filter(write -> write.outcome().isOk())
        .map(Operation::command)
        .filter(command -> !kept.contains(command))
        .count();
  }

  @Test
  @DisplayName(
      "A switchover loses nothing, even if the leader acknowledges alone, and needs no power cut")
  void losesNothing() {
    for (int seed = 1; seed <= 10; seed++) {
      try (FailoverRun run = new FailoverRun(seed, Mode.ASYNC, Fencing.STONITH)) {
        Switchover operator = operator(run);
        run.write(SECOND);
        Future<Void> done = operator.to("cyrene");
        run.write(SECOND.multipliedBy(2));
        run.cluster().await(done);
        assertThat(run.deployment().replica("cyrene").isLeader()).isTrue();
        assertThat(run.cluster().isRunning("athens")).isTrue();
        assertThat(lost(run)).as("lost with seed " + seed).isZero();
      }
    }
  }

  @Test
  @DisplayName("If the successor is down the leader stays, and its clients go on")
  void successorDown() {
    try (FailoverRun run = new FailoverRun(1, Mode.QUORUM, Fencing.EPOCH)) {
      Switchover operator = operator(run);
      run.write(SECOND);
      run.cluster().crash("cyrene");
      Future<Void> done = operator.to("cyrene");
      run.write(SECOND.multipliedBy(11));
      assertThatThrownBy(() -> run.cluster().await(done))
          .hasMessageContaining("cyrene was not promoted: it or the leader does not answer");
      long before = run.deployment().replica("athens").commitIndex();
      run.write(SECOND);
      assertThat(run.deployment().replica("athens").commitIndex()).isGreaterThan(before);
    }
  }

  @Test
  @DisplayName("If the leader is cut off during a switchover, it is fenced and replaced")
  void leaderFails() {
    try (FailoverRun run = new FailoverRun(1, Mode.QUORUM, Fencing.STONITH)) {
      Switchover operator = operator(run);
      run.write(SECOND);
      Future<Void> done = operator.to("cyrene");
      run.cluster()
          .runUntil(
              () -> run.deployment().orchestrator().phase() == Orchestrator.Phase.SURVEY, SECOND);
      run.cluster().isolate("athens");
      run.write(SECOND.multipliedBy(3));
      assertThat(done.isComplete()).isTrue();
      assertThat(run.cluster().isRunning("athens")).isFalse();
      assertThat(run.deployment().orchestrator().leader()).isNotEqualTo("athens");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("An order that is still in flight is not reported as a leader that stays")
  void lateOrder() {
    try (FailoverRun run = new FailoverRun(1, Mode.QUORUM, Fencing.EPOCH)) {
      Switchover operator = operator(run);
      run.write(SECOND);
      Duration late = SECOND.multipliedBy(2);
      run.cluster().network().latency("operator", "orchestrator", late, late);
      assertThatThrownBy(() -> run.cluster().await(operator.to("cyrene")))
          .hasMessageContaining("outcome unknown");
      run.cluster().runFor(SECOND.multipliedBy(3));
      assertThat(run.deployment().replica("cyrene").isLeader()).isTrue();
    }
  }

  @Test
  @DisplayName("A wrong name is refused with those that are right")
  void unknownSuccessor() {
    try (FailoverRun run = new FailoverRun(1, Mode.QUORUM, Fencing.EPOCH)) {
      assertThatThrownBy(() -> run.cluster().await(operator(run).to("sparta")))
          .hasMessageContaining(
              "there is no member sparta: choose one of [athens, byzantium, cyrene]");
    }
  }

  /** Athens has acknowledged the owl alone, and is cut off before it hears the survey. */
  private static Future<Void> interrupted(Cluster cluster, Deployment site, Client carol) {
    Switchover operator = cluster.join("operator", new Switchover("router", "orchestrator"));
    cluster.await(carol.put("toy", "bear"));
    cluster.runFor(SECOND);
    Duration slow = Duration.ofMillis(150);
    cluster.network().latency("router", "athens", slow, slow);
    Future<Outcome<String>> owl = carol.put("toy", "owl");
    cluster.runFor(Duration.ofMillis(10));
    Future<Void> done = operator.to("byzantium");
    cluster.partition("athens", "byzantium cyrene orchestrator");
    cluster.runUntil(() -> site.orchestrator().phase() == Phase.SURVEY, SECOND);
    assertThat(cluster.await(owl).isOk()).isTrue();
    cluster.network().latency("router", "athens", Duration.ofMillis(1), Duration.ofMillis(1));
    return done;
  }

  private static Deployment deployment(Cluster cluster, Duration quietPeriod) {
    return new Deployment(
        cluster,
        new Deployment.Plan(
            Mode.ASYNC, Fencing.EPOCH, Detection.QUICK, Rerouting.LOAD_BALANCER, quietPeriod));
  }

  @Test
  @DisplayName("A switchover that became a failover is no success: it may have lost a write")
  void becameAFailover() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment site = deployment(cluster, Duration.ZERO);
      Client carol = site.client("carol");
      Future<Void> done = interrupted(cluster, site, carol);
      assertThatThrownBy(() -> cluster.await(done)).hasMessageContaining("became a failover");
      assertThat(cluster.await(carol.get("toy"))).isEqualTo(Outcome.ok("bear"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Without approval the orchestrator waits for the old leader, also after a restart")
  void waitsForTheLeader(boolean restarts) {
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment site = deployment(cluster, Orchestrator.Settings.MANUAL);
      Client carol = site.client("carol");
      interrupted(cluster, site, carol);
      if (restarts) {
        cluster.crash("orchestrator");
        cluster.restart("orchestrator");
      }
      cluster.runFor(SECOND.multipliedBy(3));
      assertThat(site.orchestrator().phase()).isEqualTo(Phase.APPROVE);
      cluster.heal();
      cluster.runFor(SECOND);
      assertThat(site.orchestrator().phase()).isEqualTo(Phase.WATCH);
      assertThat(cluster.await(carol.get("toy"))).isEqualTo(Outcome.ok("owl"));
    }
  }

  @Test
  @DisplayName("With approval, a switchover whose old leader is silent goes on as a failover")
  void approved() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment site = deployment(cluster, Orchestrator.Settings.MANUAL);
      interrupted(cluster, site, site.client("carol"));
      cluster.runUntil(() -> site.orchestrator().phase() == Phase.APPROVE, SECOND);
      cluster.tell(
          "olga",
          "orchestrator",
          new FailoverMessage.Approve(site.orchestrator().epoch()));
      cluster.runFor(SECOND);
      assertThat(site.orchestrator().phase()).isEqualTo(Phase.WATCH);
      assertThat(site.orchestrator().leader()).isNotEqualTo("athens");
    }
  }

  @Test
  @DisplayName(
      "A successor that falls silent is not replaced without approval, and leads once back")
  void successorFallsSilent() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment site = deployment(cluster, Orchestrator.Settings.MANUAL);
      cluster.runFor(SECOND);
      cluster.join("operator", new Switchover("router", "orchestrator")).to("cyrene");
      cluster.runUntil(() -> site.orchestrator().phase() == Phase.PROMOTE, SECOND);
      cluster.isolate("cyrene");
      cluster.runFor(SECOND.multipliedBy(3));
      assertThat(site.orchestrator().phase()).isEqualTo(Phase.APPROVE);
      cluster.heal();
      assertThat(cluster.await(site.client("carol").put("toy", "bear")).isOk()).isTrue();
      assertThat(cluster.leaders()).containsExactly("cyrene");
    }
  }
}
