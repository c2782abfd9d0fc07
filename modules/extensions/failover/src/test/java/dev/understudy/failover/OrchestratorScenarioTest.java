package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.failover.FailoverMessage.Approve;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.failover.Orchestrator.Phase;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.Detection;
import dev.understudy.failover.drill.FailoverRun;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.LeaderFault;
import dev.understudy.failover.drill.Rerouting;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Single rules of {@link Orchestrator}. Athens leads first. */
class OrchestratorScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @AutoClose
  private FailoverRun run;

  /** Starts the run, in which clients write for a second. */
  private void start(Mode mode, Fencing fencing) {
    run = new FailoverRun(1, mode, fencing);
    run.write(SECOND);
  }

  private void runUntil(Phase phase) {
    for (int millis = 0; run.deployment().orchestrator().phase() != phase; millis++) {
      assertThat(millis).as("ms before " + phase).isLessThan(5000);
      run.cluster().runFor(Duration.ofMillis(1));
    }
  }

  @Test
  @DisplayName("An observer that has failed does not vote")
  void failedObserverDoesNotVote() {
    start(Mode.QUORUM, Fencing.EPOCH);
    run.cluster().begin(new Fault.Broken("observer-1", "athens"));
    run.write(SECOND);
    run.cluster().crash("observer-1");
    run.cluster().begin(new Fault.Broken("observer-2", "athens"));
    run.write(SECOND.multipliedBy(2));
    assertThat(run.deployment().orchestrator().epoch()).isEqualTo(1);
  }

  @Test
  @DisplayName("A failover passes through its phases in order")
  void phases() {
    start(Mode.QUORUM, Fencing.STONITH);
    run.cluster().crash("athens");
    run.write(SECOND.multipliedBy(4));
    List<Failover> failovers = run.deployment().orchestrator().failovers();
    assertThat(failovers).hasSize(1);
    List<Duration> began =
        List.of(Phase.CONFIRM, Phase.FENCE, Phase.SURVEY, Phase.PROMOTE, Phase.REROUTE).stream()
            .map(failovers.get(0).began()::get)
            .toList();
    assertThat(began).isSorted().doesNotContainNull();
  }

  @Test
  @DisplayName("One observer that does not reach the leader does not depose it")
  void oneObserverIsNotEnough() {
    start(Mode.QUORUM, Fencing.EPOCH);
    run.cluster().begin(new Fault.Broken("observer-1", "athens"));
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.CONFIRM);
    assertThat(run.deployment().orchestrator().epoch()).isEqualTo(1);
    run.cluster().heal();
    run.write(SECOND);
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.WATCH);
  }

  @Test
  @DisplayName(
      "An orchestrator that is cut off does not depose the leader, not even after a restart")
  void orchestratorAlone() {
    start(Mode.QUORUM, Fencing.STONITH);
    run.cluster()
        .begin(new Fault.Partition(
            List.of(List.of("orchestrator"), List.of("athens", "byzantium", "cyrene", "router"))));
    run.cluster().crash("orchestrator");
    run.cluster().restart("orchestrator");
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().replica("athens").isLeader()).isTrue();
  }

  @Test
  @DisplayName("O2 No member is promoted before the fence has confirmed")
  void waitsForTheFence() {
    start(Mode.QUORUM, Fencing.STONITH);
    run.cluster().crash("power");
    run.cluster().crash("athens");
    run.write(SECOND.multipliedBy(5));
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.FENCE);
    run.cluster().restart("power");
    run.write(SECOND.multipliedBy(2));
    assertThat(run.deployment().orchestrator().failovers()).hasSize(1);
  }

  @Test
  @DisplayName("O3 The member with the most recent log is promoted")
  void mostRecentLog() {
    start(Mode.ASYNC, Fencing.EPOCH);
    run.cluster().cut("athens", "cyrene");
    run.write(SECOND);
    run.cluster().crash("athens");
    run.cluster().heal();
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().orchestrator().leader()).isEqualTo("byzantium");
    assertThat(run.deployment().orchestrator().failovers().get(0).lost()).isLessThan(20);
  }

  @Test
  @DisplayName(
      "O5 If all candidates would lose more than the budget, the cluster waits for the old leader")
  void lossBudget() {
    start(Mode.ASYNC, Fencing.EPOCH);
    run.cluster().cut("athens", "byzantium");
    run.cluster().cut("athens", "cyrene");
    run.write(SECOND.multipliedBy(4));
    run.cluster().crash("athens");
    run.cluster().heal();
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.SURVEY);
    run.cluster().restart("athens");
    run.write(SECOND.multipliedBy(2));
    assertThat(run.deployment().orchestrator().leader()).isEqualTo("athens");
    assertThat(run.deployment().replica("athens").isLeader()).isTrue();
  }

  @Test
  @DisplayName("If all have answered and nobody may be promoted, it asks again after a pause")
  void asksAgainAfterAPause() {
    start(Mode.ASYNC, Fencing.EPOCH);
    run.cluster().cut("athens", "byzantium");
    run.cluster().cut("athens", "cyrene");
    run.write(SECOND.multipliedBy(4));
    run.cluster().crash("athens");
    run.cluster().loseDisk("athens");
    run.write(SECOND);
    run.cluster().heal();
    run.cluster().restart("athens");
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.SURVEY);
    assertThat(run.deployment().orchestrator().epoch()).isLessThan(30);
  }

  @Test
  @DisplayName("If the candidate fails, the next one is promoted in a later epoch")
  void nextCandidate() {
    start(Mode.ASYNC, Fencing.EPOCH);
    run.cluster().crash("athens");
    runUntil(Phase.PROMOTE);
    String first = run.deployment().orchestrator().leader();
    long epoch = run.deployment().orchestrator().epoch();
    run.cluster().crash(first);
    run.write(SECOND.multipliedBy(4));
    assertThat(run.deployment().orchestrator().leader()).isNotIn("athens", first);
    assertThat(run.deployment().orchestrator().epoch()).isGreaterThan(epoch);
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.WATCH);
  }

  @ParameterizedTest
  @EnumSource(names = {"FENCE", "SURVEY", "PROMOTE", "REROUTE"})
  @DisplayName("An orchestrator that crashes in any phase finishes its failover after the restart")
  void restartsInEachPhase(Phase phase) {
    start(Mode.QUORUM, Fencing.STONITH);
    run.cluster().crash("athens");
    runUntil(phase);
    run.cluster().crash("orchestrator");
    run.cluster().restart("orchestrator");
    run.write(SECOND.multipliedBy(5));
    assertThat(run.deployment().orchestrator().phase()).isEqualTo(Phase.WATCH);
    assertThat(
            run.deployment().replica(run.deployment().orchestrator().leader()).isLeader())
        .isTrue();
  }

  @Test
  @DisplayName("O4 Without a majority no member is promoted, as it may lack acknowledged entries")
  void waitsForEnoughAnswers() {
    start(Mode.QUORUM, Fencing.EPOCH);
    run.cluster().cut("athens", "byzantium");
    run.write(SECOND);
    run.cluster().crash("athens");
    run.cluster().crash("cyrene");
    run.write(SECOND.multipliedBy(3));
    assertThat(run.deployment().replica("byzantium").isLeader()).isFalse();
    run.cluster().restart("cyrene");
    run.write(SECOND.multipliedBy(2));
    assertThat(run.deployment().replica("cyrene").isLeader()).isTrue();
  }

  @Test
  @DisplayName(
      "A candidate that was told to lead is fenced, even if the orchestrator has restarted")
  void fencesTheCandidate() {
    start(Mode.ASYNC, Fencing.STONITH);
    run.cluster().crash("athens");
    runUntil(Phase.REROUTE);
    String first = run.deployment().orchestrator().leader();
    String second = first.equals("byzantium") ? "cyrene" : "byzantium";
    run.cluster().crash("orchestrator");
    run.cluster()
        .begin(new Fault.Partition(
            List.of(List.of(first), List.of(second, "orchestrator", "observer-1", "observer-2"))));
    run.cluster().restart("orchestrator");
    run.write(SECOND.multipliedBy(4));
    assertThat(run.deployment().replica(second).isLeader()).isTrue();
    assertThat(run.cluster().isRunning(first)).isFalse();
  }

  @Test
  @DisplayName("A delayed message does not lead clients back to an earlier leader")
  void routerKeepsTheLatest() {
    start(Mode.QUORUM, Fencing.EPOCH);
    run.cluster().crash("athens");
    run.write(SECOND.multipliedBy(3));
    Puppet late = run.cluster().join("late", new Puppet(FailoverMessage.class));
    run.cluster().await(late.tell("router", new Route(1, "athens")));
    run.write(SECOND);
    assertThat(run.cluster().state("router", Route.class).leader())
        .isEqualTo(run.deployment().orchestrator().leader());
  }

  @Test
  @DisplayName("O4 Two members without a witness never replace their leader; with one they do")
  void witness() {
    try (FailoverRun alone = new FailoverRun(1, Mode.QUORUM, Fencing.NO_WITNESS);
        FailoverRun three = new FailoverRun(1, Mode.ASYNC, Fencing.WITNESS)) {
      assertThat(alone.play(LeaderFault.PARTITION).recovery()).isNull();
      assertThat(three.play(LeaderFault.PARTITION).recovery()).isNotNull();
    }
  }

  @Test
  @DisplayName(
      "O6 Soon after a failover the next one waits for an operator, or for the period to end")
  void quietPeriod() {
    Plan plan = new Plan(
        Mode.QUORUM,
        Fencing.EPOCH,
        Detection.QUICK,
        Rerouting.LOAD_BALANCER,
        Duration.ofSeconds(10));
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment deployment = new Deployment(cluster, plan);
      cluster.runFor(SECOND);
      cluster.crash("athens");
      cluster.runFor(SECOND.multipliedBy(2));
      String second = deployment.orchestrator().leader();
      assertThat(second).isNotEqualTo("athens");
      cluster.restart("athens");
      cluster.runFor(SECOND);
      cluster.crash(second);
      cluster.crash("orchestrator");
      cluster.restart("orchestrator");
      cluster.runFor(SECOND.multipliedBy(3));
      assertThat(deployment.orchestrator().phase()).isEqualTo(Phase.APPROVE);
      cluster.runFor(SECOND.multipliedBy(7));
      assertThat(deployment.orchestrator().leader()).isNotEqualTo(second);
    }
  }

  @Test
  @DisplayName("With a manual plan the orchestrator waits for the approval of this very failover")
  void approval() {
    Plan plan = new Plan(
        Mode.QUORUM,
        Fencing.EPOCH,
        Detection.QUICK,
        Rerouting.LOAD_BALANCER,
        Orchestrator.Settings.MANUAL);
    try (Cluster cluster = Cluster.simulated(1)) {
      Deployment deployment = new Deployment(cluster, plan);
      Puppet operator = cluster.join("operator", new Puppet(FailoverMessage.class));
      cluster.runFor(SECOND);
      cluster.crash("athens");
      cluster.runFor(SECOND.multipliedBy(5));
      long epoch = deployment.orchestrator().epoch();
      cluster.await(operator.tell("orchestrator", new Approve(epoch - 1)));
      cluster.runFor(SECOND);
      assertThat(deployment.orchestrator().phase()).isEqualTo(Phase.APPROVE);
      cluster.await(operator.tell("orchestrator", new Approve(epoch)));
      cluster.runFor(SECOND);
      assertThat(deployment.orchestrator().phase()).isEqualTo(Phase.WATCH);
      assertThat(deployment.orchestrator().leader()).isNotEqualTo("athens");
    }
  }

  @Test
  @DisplayName(
      "O8 After a failover with loss an index is used again, but never with the same epoch")
  void idsAreNotReused() {
    start(Mode.ASYNC, Fencing.EPOCH);
    run.cluster()
        .partition(
            "athens insider",
            "byzantium cyrene orchestrator observer-1 observer-2 router alice bob");
    run.write(SECOND.multipliedBy(3));
    List<Entry> old = run.deployment().replica("athens").log();
    List<Entry> next =
        run.deployment().replica(run.deployment().orchestrator().leader()).log();
    int reused = 0;
    for (int i = 0; i < Math.min(old.size(), next.size()); i++) {
      if (!old.get(i).equals(next.get(i))) {
        reused++;
        assertThat(old.get(i).epoch())
            .as("epoch of entry " + (i + 1))
            .isNotEqualTo(next.get(i).epoch());
      }
    }
    assertThat(reused).isPositive();
  }
}
