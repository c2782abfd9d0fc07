package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CompactionScenarioTest {
  private static final Duration A_WHILE = Duration.ofSeconds(1);
  private static final String TENTH = "x".repeat(Compaction.MIN_CHARACTERS / 10);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private void start(Strategy strategy) {
    cluster.start(
        () -> new ActiveActiveNode(strategy.rule(), Duration.ofDays(1)), "athens", "cyrene");
  }

  private State state(String node) {
    return cluster.state(node, State.class);
  }

  private void overwrite(String node, String key, String value) {
    Context seen = new Context(state(node).known(), HybridTime.ZERO);
    cluster.tell("alice", node, new Write(key, value, seen));
    cluster.runFor(Duration.ofMillis(20));
  }

  private void compact(String node) {
    long before = logStart(node);
    for (int i = 0; i < 15; i++) {
      overwrite(node, "filler", TENTH);
    }
    assertThat(logStart(node)).isGreaterThan(before);
  }

  private long logStart(String node) {
    return cluster.read(node, ActiveActiveNode.class, it -> it.log().start());
  }

  private void restart(String node) {
    cluster.crash(node);
    cluster.restart(node);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("thorough")
  @DisplayName("Memory and disk follow the data, and a node that was away still gets a delete")
  void followsTheData(Strategy strategy) {
    start(strategy);
    overwrite("athens", "toy", "bear");
    cluster.runFor(A_WHILE);
    cluster.crash("cyrene");
    overwrite("athens", "toy", null);
    for (int i = 0; i < 60; i++) {
      overwrite("athens", "filler", TENTH + i);
    }

    assertThat(cluster.diskBytes("athens")).isLessThan(30L * TENTH.length());
    assertThat(cluster.<ActiveActiveNode, Long>read(
            "athens", ActiveActiveNode.class, it -> it.compaction.updates().count()))
        .isLessThan(15);
    restart("athens");
    cluster.restart("cyrene");
    cluster.runFor(A_WHILE);
    assertThat(state("cyrene").versions()).isEqualTo(state("athens").versions());
    assertThat(state("cyrene").versions().get("toy"))
        .extracting(Version::value)
        .containsOnlyNulls();
  }

  @Test
  @DisplayName("Many siblings bring a snapshot, so that a restart does not compare each with each")
  void manySiblings() {
    cluster.start(() -> new ActiveActiveNode(Strategy.SIBLINGS.rule(), A_WHILE), "athens");
    cluster.keep(Recorder.Keep.NOTHING);
    for (int i = 0; i < 500; i++) {
      cluster.tell("alice", "athens", new Write("toy", "toy" + i, Context.NONE));
    }
    cluster.runFor(A_WHILE);
    restart("athens");

    assertThat(logStart("athens")).isGreaterThan(400);
    assertThat(state("athens").versions().get("toy")).hasSize(500);
  }

  @Test
  @DisplayName("C6 A snapshot keeps the count of lost writes")
  void keepsTheCount() {
    start(Strategy.HYBRID_CLOCK);
    cluster.partition("athens", "cyrene");
    overwrite("athens", "toy", "bear");
    overwrite("cyrene", "toy", "rabbit");
    cluster.heal();
    cluster.runFor(A_WHILE);
    compact("athens");
    State before = state("athens");
    restart("athens");

    assertThat(before.lost()).isEqualTo(1);
    assertThat(state("athens")).isEqualTo(before);
  }

  @Test
  @DisplayName("C3 A snapshot keeps the latest time, also that of a version that was dropped")
  void keepsTheTime() {
    start(Strategy.WALL_CLOCK);
    cluster.isolate("cyrene");
    long ahead = cluster.begin(new Fault.Skew("athens", Duration.ofHours(1)));
    overwrite("athens", "filler", "latest by the wall clock");
    cluster.end(ahead);
    while (logStart("athens") == 0) {
      overwrite("athens", "filler", TENTH); // each loses at once, but has a later hybrid time
    }
    cluster.runFor(A_WHILE);
    long dropped = logStart("athens") - 1;
    restart("athens");
    overwrite("athens", "toy", "bear");

    assertThat(state("athens").versions().get("toy").get(0).time().counter())
        .isGreaterThan(dropped);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A node withdraws a wrong time that is in its snapshot, and keeps the values")
  void withdrawsFromSnapshot(Strategy strategy) {
    start(strategy);
    overwrite("athens", "toy", "bear");
    cluster.runFor(A_WHILE);
    cluster.isolate("cyrene");
    long ahead = cluster.begin(new Fault.Skew("athens", Duration.ofDays(365)));
    overwrite("athens", "toy", "rabbit");
    compact("athens");
    cluster.end(ahead);
    cluster.heal();
    cluster.runFor(A_WHILE);
    restart("athens");
    cluster.runFor(A_WHILE);

    assertThat(state("cyrene").versions()).isEqualTo(state("athens").versions());
    assertThat(state("cyrene").versions().get("toy"))
        .extracting(Version::value)
        .containsExactly("rabbit");
  }

  @ParameterizedTest
  @EnumSource(names = {"WALL_CLOCK", "HYBRID_CLOCK"})
  @DisplayName("C5 A snapshot does not change which write wins after a withdrawal")
  void droppedForWithdrawn(Strategy strategy) {
    start(strategy);
    cluster.skew("cyrene", Duration.ofHours(1)); // within the allowed offset
    for (int i = 0; i < 6; i++) { // so that the toy is not in the first offer
      overwrite("cyrene", "photo" + i, TENTH);
    }
    overwrite("cyrene", "toy", "rabbit");
    cluster.runFor(A_WHILE);
    cluster.isolate("cyrene");
    long ahead = cluster.begin(new Fault.Skew("athens", Duration.ofDays(365)));
    overwrite("athens", "toy", "bear");
    compact("athens");
    cluster.end(ahead);
    cluster.heal();
    cluster.runFor(A_WHILE.multipliedBy(3));
    restart("athens");

    assertThat(state("athens").versions()).isEqualTo(state("cyrene").versions());
    assertThat(state("athens").versions().get("toy"))
        .extracting(Version::value)
        .containsExactly(strategy == Strategy.WALL_CLOCK ? "rabbit" : "bear");
  }
}
