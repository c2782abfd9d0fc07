package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A clock is a year ahead, and is set right again. */
class WrongClockScenarioTest {
  private static final Duration CONVERGED = Duration.ofSeconds(2);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final SortedMap<String, ActiveActiveNode> nodes = new TreeMap<>();

  private Shopper start(Strategy strategy) {
    cluster.startEach(
        name -> nodes.compute(
            name, (same, old) -> new ActiveActiveNode(strategy.rule(), Duration.ofSeconds(10))),
        "athens",
        "byzantium",
        "cyrene");
    return cluster.join("alice", new Shopper());
  }

  private long skew(String node, int days) {
    return cluster.begin(new Fault.Skew(node, Duration.ofDays(days)));
  }

  private void assertEverywhere(String cart) {
    cluster.runFor(CONVERGED);
    for (String node : nodes.keySet()) {
      assertThat(cluster.state(node, ActiveActiveNode.State.class).versions().get("x"))
          .extracting(Version::value)
          .containsExactly(cart);
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The node refuses writes while its peers refuse its time, and then loses nothing")
  void findsItsWayBack(Strategy strategy) {
    Shopper alice = start(strategy);
    for (String item : List.of("apples", "bread")) {
      long wrong = skew("athens", 365);
      assertThat(cluster.await(alice.add("athens", "x", item))).isTrue();
      cluster.runFor(CONVERGED);
      assertThat(cluster.await(alice.add("athens", "y", item))).isFalse();
      cluster.end(wrong);
      cluster.runFor(CONVERGED);
    }
    assertEverywhere("apples bread");
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(cluster.await(alice.add("athens", "x", "cheese"))).isTrue();
    assertEverywhere("apples bread cheese");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("If the wrong time has spread, nodes refuse writes until an operator rewinds them")
  void needsOperator(Strategy strategy) {
    Shopper alice = start(strategy);
    List<Long> wrong = List.of(skew("athens", 365), skew("byzantium", 365));
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.runFor(CONVERGED);
    wrong.forEach(cluster::end);
    cluster.runFor(CONVERGED);
    assertThat(cluster.await(alice.add("byzantium", "y", "bread"))).isFalse();
    nodes.values().forEach(node -> cluster.await(node.rewindClock()));
    cluster.runFor(CONVERGED);
    assertThat(cluster.await(alice.add("byzantium", "x", "bread"))).isTrue();
    assertEverywhere("apples bread");
  }

  @Test
  @DisplayName("A clock that is behind stops no other node, and withdraws nothing")
  void behind() {
    Shopper alice = start(Strategy.SIBLINGS);
    cluster.await(alice.add("athens", "x", "apples"));
    long wrong = skew("athens", -365);
    for (String item : List.of("bread", "cheese")) {
      cluster.runFor(CONVERGED);
      assertThat(cluster.await(alice.add("cyrene", "x", item))).isTrue();
    }
    cluster.end(wrong);
    assertEverywhere("apples bread cheese");
  }

  @Test
  @DisplayName("A peer that accepts what it had refused learns of the withdrawal")
  void acceptedAfterAll() {
    Shopper alice = start(Strategy.SIBLINGS);
    long wrong = skew("athens", 365);
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.runFor(CONVERGED);
    long alsoWrong = skew("byzantium", 365);
    cluster.runUntil(() -> !versions("byzantium").isEmpty(), CONVERGED);
    cluster.isolate("byzantium"); // so its last word to athens is the refusal
    cluster.end(wrong);
    cluster.runFor(CONVERGED);
    cluster.end(alsoWrong);
    cluster.heal();
    cluster.runFor(CONVERGED);
    assertEverywhere("apples");
    assertThat(cluster.await(alice.add("byzantium", "x", "bread"))).isTrue();
  }

  private List<Version> versions(String node) {
    return cluster
        .state(node, ActiveActiveNode.State.class)
        .versions()
        .getOrDefault("x", List.of());
  }
}
