package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MergingNodeScenarioTest extends WithCluster {
  record Scores(long best, GCounter games) {
    static final Scores NONE = new Scores(0, GCounter.ZERO);

    Scores play(String replica, long points) {
      return new Scores(points, games.increment(replica, 1));
    }

    Scores merge(Scores other) {
      return new Scores(Math.max(best, other.best), games.merge(other.games));
    }
  }

  @Test
  @DisplayName("D1 A record of one's own converges after a partition, and survives a restart")
  void ownRecord() {
    convergesAndSurvives(cluster);
  }

  static void convergesAndSurvives(Cluster cluster) {
    Map<String, MergingNode<Scores>> nodes = new ConcurrentHashMap<>();
    cluster.startEach(
        name -> nodes.compute(name, (key, old) -> new MergingNode<>(Scores.NONE, Scores::merge)),
        "athens",
        "cyrene");
    cluster.partition("athens", "cyrene");
    cluster.await(nodes.get("athens").update((scores, replica) -> scores.play(replica, 9)));
    for (int game = 0; game < 40; game++) { // enough for two compactions
      cluster.await(nodes.get("cyrene").update((scores, replica) -> scores.play(replica, 7)));
    }
    cluster.heal();
    cluster.runUntil(
        () -> cluster.state("athens", Scores.class).equals(cluster.state("cyrene", Scores.class)),
        Duration.ofMinutes(1));
    cluster.await(nodes.get("cyrene").update((scores, replica) -> scores.play(replica, 1)));

    cluster.crash("athens");
    cluster.crash("cyrene");
    cluster.restart("cyrene");

    Scores scores = cluster.state("cyrene", Scores.class);
    assertThat(scores.best()).isEqualTo(9);
    assertThat(scores.games().value()).isEqualTo(42);
  }

  @Test
  @DisplayName("A listener gets the current value, and then each local and each merged change")
  void listens() {
    Map<String, CrdtNode<GCounter>> nodes =
        Map.of("athens", new CrdtNode<>(GCounter.ZERO), "cyrene", new CrdtNode<>(GCounter.ZERO));
    List<Long> early = new ArrayList<>();
    List<Long> late = new ArrayList<>();
    nodes.get("athens").onChange(counter -> early.add(counter.value()));
    cluster.startEach(nodes::get, "athens", "cyrene");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(early).containsExactly(0L);

    nodes.get("athens").update((counter, replica) -> counter.increment(replica, 1));
    cluster.runFor(Duration.ofSeconds(1));
    nodes.get("athens").onChange(counter -> late.add(counter.value()));
    cluster.runFor(Duration.ofSeconds(1));
    nodes.get("cyrene").update((counter, replica) -> counter.increment(replica, 2));
    cluster.runFor(Duration.ofSeconds(1));

    assertThat(early).containsExactly(0L, 1L, 3L);
    assertThat(late).containsExactly(1L, 3L);
  }

  @Test
  @DisplayName("A listener never gets a value that a crash takes back")
  void onlyDurable() {
    CrdtNode<GCounter> node = new CrdtNode<>(GCounter.ZERO);
    List<Long> told = new ArrayList<>();
    cluster.startEach(name -> node, "athens");
    node.onChange(counter -> told.add(counter.value()));
    cluster.runFor(Duration.ofSeconds(1));

    cluster.begin(new Fault.Failpoint("athens", Fault.Point.BEFORE_FLUSH, 2));
    node.update((counter, replica) -> {
      node.update((later, same) -> later.increment(same, 1)); // in the turn that crashes
      return counter.increment(replica, 1);
    });
    cluster.runFor(Duration.ofSeconds(1));

    assertThat(cluster.isRunning("athens")).isFalse();
    assertThat(told).startsWith(0L).doesNotContain(2L);
  }

  record Boxed<T>(T content) {}

  @Test
  @DisplayName("A record with type parameters is refused, because it would come back changed")
  void generic() {
    assertThatThrownBy(() -> new MergingNode<>(new Boxed<>(1L), (mine, other) -> mine))
        .hasMessageContainingAll("Boxed has type parameters", "record Value");
  }
}
