package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.failover.FailoverMessage.HandOver;
import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A failover reports a loss of 0 only if its survey proves it. Athens leads first. */
class LossScenarioTest extends WithCluster {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "SEMI_SYNC"})
  @DisplayName("O5 What a leader acknowledged out of the observers' sight is an unknown loss")
  void unobserved(Mode mode) {
    start(() -> new Replica(mode), 0);
    cluster.partition("athens alice", "byzantium cyrene observer orchestrator");
    writeAndCrash();
    assertThat(losses()).containsExactly(Failover.UNKNOWN);
    assertThat(cluster.await(cluster.client("bob").get("toy"))).isEqualTo(Outcome.ok("bear"));
    assertThat(cluster.trace().text()).contains("is unknown").doesNotContain("lacks 0");
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "SEMI_SYNC"})
  @DisplayName("O5 What the observers saw is a lower bound")
  void observed(Mode mode) {
    start(() -> new Replica(mode), 100);
    cluster.partition("athens", "byzantium cyrene");
    writeAndCrash();
    assertThat(losses()).hasSize(1).allMatch(lost -> lost > 0);
    assertThat(cluster.trace().text()).contains("lacks at least ");
  }

  @Test
  @DisplayName("O5 The loss budget also holds for a semi-sync leader that has continued alone")
  void semiSyncBudget() {
    start(() -> new Replica(Mode.SEMI_SYNC), 0);
    cluster.partition("athens", "byzantium cyrene");
    writeAndCrash();
    assertThat(losses()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUORUM", "SYNC"})
  @DisplayName("If every write was on a majority, the answers of a majority prove a loss of 0")
  void majority(Mode mode) {
    start(() -> new LogReplica(mode), 0);
    writeAndCrash();
    assertThat(losses()).containsExactly(0L);
  }

  @Test
  @DisplayName("A leader that hands over shows its own log, which proves a loss of 0")
  void switchover() {
    start(() -> new LogReplica(Mode.ASYNC), 0);
    cluster.tell("operator", "orchestrator", new HandOver(1, "cyrene"));
    assertThat(losses()).containsExactly(0L);
  }

  @Test
  @DisplayName("The answer of a member with an empty disk proves nothing")
  void emptyDisk() {
    start(() -> new LogReplica(Mode.QUORUM), 0);
    cluster.cut("athens", "cyrene");
    writeAndCrash();
    cluster.crash("byzantium");
    cluster.loseDisk("byzantium");
    cluster.restart("byzantium");
    assertThat(losses()).as("while the only copy may come back").isEmpty();

    cluster.loseDisk("athens");
    cluster.restart("athens");
    assertThat(losses()).containsExactly(Failover.UNKNOWN);
  }

  @Test
  @DisplayName("A sync candidate may have been removed, or the mode changed, without its knowledge")
  void outdatedConfiguration() {
    Standing own = standing(Mode.SYNC, "athens", "byzantium", "cyrene");
    List<Map<String, Standing>> surveys = List.of(
        Map.of("cyrene", own),
        Map.of("cyrene", own, "byzantium", standing(Mode.SYNC, "athens")),
        Map.of("cyrene", own, "byzantium", standing(Mode.ASYNC, "athens", "byzantium", "cyrene")));
    assertThat(surveys)
        .extracting(answers -> new LossReport(answers, 3, "cyrene").lost(0, ""))
        .containsOnly(Failover.UNKNOWN);
  }

  private static Standing standing(Mode mode, String... members) {
    return new Standing(true, 3, 1, 5, new Configuration(1, 0, mode, List.of(members)));
  }

  private void start(Supplier<Node> replica, long budget) {
    Settings settings =
        new Settings(List.of("observer"), 1, List.of(), 0, budget, "router", Duration.ZERO);
    cluster.start(replica, "athens", "byzantium", "cyrene");
    cluster.attach(
        () -> new Observer(Duration.ofMillis(100), () -> new FixedTimeout(SECOND)), "observer");
    cluster.attach(Router::new, "router").attach(() -> new Orchestrator(settings), "orchestrator");
    write("bear");
  }

  private void write(String toy) {
    assertThat(cluster.await(cluster.client("alice").put("toy", toy)).isOk()).isTrue();
    cluster.runFor(SECOND);
  }

  private void writeAndCrash() {
    write("fox");
    cluster.crash("athens");
  }

  private List<Long> losses() {
    cluster.runFor(SECOND.multipliedBy(3));
    return cluster.state("orchestrator", Orchestrator.State.class).failovers().stream()
        .map(Failover::lost)
        .toList();
  }
}
