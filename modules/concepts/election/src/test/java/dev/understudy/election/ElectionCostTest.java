package dev.understudy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionCostTest {
  static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final Duration SETTLED = TIMEOUT.multipliedBy(6);

  @ParameterizedTest
  @CsvSource({"5, 2, 10", "5, 240, 10", "20, 2, 2", "20, 240, 2", "60, 100, 1"})
  @Tag("thorough")
  @DisplayName("A start and each change of coordinator cost about n² messages, and repeat no role")
  void aboutSquare(int nodes, int latencyMillis, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      play(() -> new BullyNode(TIMEOUT), nodes, latencyMillis, seed);
      play(() -> new TermBullyNode(TIMEOUT), nodes, latencyMillis, seed);
    }
  }

  @Test
  @DisplayName("A node that restarts below a working coordinator disturbs no other node")
  void lowestRestarts() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new BullyNode(TIMEOUT), names(10));
      cluster.runFor(SETTLED);
      cluster.crash("n10");
      int before = cluster.trace().events().size();
      cluster.restart("n10");
      cluster.runFor(SETTLED);
      assertThat(cluster.trace().events().stream().skip(before))
          .noneMatch(event -> event instanceof RoleChanged role && !role.node().equals("n10"));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A candidate that has to ask again does not report its role again")
  void asksAgain() {
    for (Supplier<Node> node :
        List.<Supplier<Node>>of(() -> new BullyNode(TIMEOUT), () -> new TermBullyNode(TIMEOUT))) {
      try (Cluster cluster = Cluster.simulated(1)) {
        cluster.start(node, names(3));
        cluster.runFor(SETTLED);
        cluster.crash("n12");
        cluster.runFor(TIMEOUT.multipliedBy(3).dividedBy(2)); // n11 has answered, but not yet won
        cluster.crash("n11");
        cluster.runFor(SETTLED);
        assertThat(cluster.leaders()).containsExactly("n10");
        assertNoRepeatedRole(cluster);
      }
    }
  }

  private static void play(Supplier<Node> node, int nodes, int latencyMillis, long seed) {
    String[] names = names(nodes);
    String lower = String.join(" ", List.of(names).subList(0, nodes / 2));
    String upper = String.join(" ", List.of(names).subList(nodes / 2, nodes));
    String highest = names[nodes - 1];
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(latencyMillis));
      List<Runnable> steps = List.of(
          () -> cluster.start(node, names),
          () -> cluster.pause(highest),
          () -> cluster.resume(highest),
          () -> cluster.partition(lower, upper),
          cluster::heal,
          () -> List.of(highest, names[nodes - 2]).forEach(cluster::crash),
          () -> cluster.crash(cluster.awaitLeader()));
      for (int step = 0; step < steps.size(); step++) {
        long before = messages(cluster);
        steps.get(step).run();
        cluster.runFor(SETTLED);
        assertThat(messages(cluster) - before)
            .as("step %d of seed %d", step, seed)
            .isLessThan(2L * nodes * nodes);
      }
      assertThat(cluster.leaders()).as("seed %d", seed).hasSize(1);
      assertNoRepeatedRole(cluster);
    }
  }

  static String[] names(int nodes) {
    return IntStream.range(10, 10 + nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
  }

  /** Without heartbeats, as which {@link TermBullyNode} repeats its announcement. */
  static long messages(Cluster cluster) {
    return cluster.trace().events().stream()
        .filter(event -> event instanceof Sent sent
            && !(sent.message() instanceof BullyMessage.Heartbeat)
            && !(sent.message() instanceof TermMessage.Coordinator))
        .count();
  }

  static void assertNoRepeatedRole(Cluster cluster) {
    Map<String, String> last = new TreeMap<>();
    for (TraceEvent event : cluster.trace().events()) {
      if (event instanceof RoleChanged change) {
        String role = change.role() + " in term " + change.epoch();
        assertThat(last.put(change.node(), role)).as("before %s", change).isNotEqualTo(role);
      }
    }
  }
}
