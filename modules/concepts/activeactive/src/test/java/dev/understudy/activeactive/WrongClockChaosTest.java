package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Mixes wrong clocks, partitions, compactions and restarts. */
@Tag("thorough")
class WrongClockChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 12);
  private static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");
  private static final Duration MAX_OFFSET = Duration.ofSeconds(20);
  private static final Duration CONVERGED = Duration.ofSeconds(10);
  private static final String BALLAST = "x".repeat(Compaction.MIN_CHARACTERS / 4);

  /** In seconds: right, behind, ahead but allowed, allowed a little later, and far ahead. */
  private static final List<Integer> SKEWS = List.of(0, -15, 18, 18, 23, 3600, 3600);

  private final SortedMap<String, ActiveActiveNode> nodes = new TreeMap<>();
  private Cluster cluster;
  private Random random;
  private int writes;

  @ParameterizedTest
  @EnumSource
  @DisplayName("C5 The nodes agree once their clocks are right, and stay so over a restart")
  void converges(Strategy strategy) {
    int withBoth = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Cluster simulated = Cluster.simulated(seed)) {
        start(simulated, strategy, seed);
        for (int step = 0; step < 60; step++) {
          disturb(pick(NAMES));
          cluster.runFor(Duration.ofMillis(random.nextInt(200)));
        }
        repair();
        assertAgreement(seed);
        NAMES.forEach(this::restart);
        assertAgreement(seed);
        withBoth += nodes.values().stream().anyMatch(this::hasCompactedAndWithdrawn) ? 1 : 0;
      }
    }
    assertThat(withBoth).as("runs with a compaction and a withdrawal").isGreaterThan(SEEDS / 3);
  }

  private void start(Cluster simulated, Strategy strategy, int seed) {
    cluster = simulated;
    random = new Random(seed);
    cluster.keep(Recorder.Keep.NOTHING);
    cluster.startEach(
        name -> nodes.compute(name, (_, _) -> new ActiveActiveNode(strategy.rule(), MAX_OFFSET)),
        NAMES.toArray(String[]::new));
  }

  private void disturb(String node) {
    switch (random.nextInt(14)) {
      case 0, 1, 2 -> cluster.skew(node, Duration.ofSeconds(pick(SKEWS)));
      case 3 -> cluster.isolate(node);
      case 4 -> cluster.heal();
      case 5 -> restart(node);
      case 6 -> {
        for (int i = 0; i < 6; i++) {
          write(node, "ballast", BALLAST);
        }
      }
      default -> write(node, "key" + random.nextInt(4), "value" + ++writes);
    }
  }

  private void write(String node, String key, String value) {
    Context seen = new Context(state(node).known(), HybridTime.ZERO);
    cluster.tell("alice", node, new Write(key, value, seen));
    cluster.runFor(Duration.ofMillis(10));
  }

  /** The operator's call changes a node only if a wrong time has spread to it. */
  private void repair() {
    NAMES.forEach(node -> cluster.skew(node, Duration.ZERO));
    cluster.heal();
    cluster.runFor(CONVERGED);
    nodes.values().forEach(node -> cluster.await(node.rewindClock()));
    cluster.runFor(CONVERGED);
  }

  private void assertAgreement(int seed) {
    for (String node : NAMES) {
      assertThat(dotsOf(node)).as("seed %d: %s", seed, node).isEqualTo(dotsOf("athens"));
    }
  }

  private List<Dot> dotsOf(String node) {
    return state(node).versions().values().stream()
        .flatMap(List::stream)
        .map(Version::dot)
        .toList();
  }

  private boolean hasCompactedAndWithdrawn(ActiveActiveNode node) {
    return node.log().start() > 0 && !node.clockRepair.withdrawn.isEmpty();
  }

  private void restart(String node) {
    cluster.crash(node);
    cluster.restart(node);
  }

  private State state(String node) {
    return cluster.state(node, State.class);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
