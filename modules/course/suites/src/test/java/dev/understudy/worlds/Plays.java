package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;

/** Plays stories on local event loops, several at once, because they mostly wait. */
final class Plays implements AutoCloseable {
  static final boolean IS_EXHAUSTIVE = Boolean.getBoolean("understudy.exhaustive");
  static final Duration LIMIT = Duration.ofMinutes(1);

  private final ExecutorService threads = Executors.newFixedThreadPool(8);
  private final List<DynamicTest> tests = new ArrayList<>();

  /**
   * Begins a story. Its test fails if it throws, if a node throws or breaks an invariant, or if a
   * node stays down without a fault.
   */
  void begin(String name, Consumer<Cluster> story) {
    Future<?> end = threads.submit(() -> {
      try (Cluster cluster = Cluster.local()) {
        story.accept(cluster);
        cluster.runFor(Duration.ZERO); // throws what a node has thrown
        cluster.runUntil("each node runs or has a fault", () -> allRun(cluster), LIMIT);
      }
    });
    tests.add(DynamicTest.dynamicTest(name, end::get));
  }

  private static boolean allRun(Cluster cluster) {
    Set<String> nodes = new TreeSet<>();
    Map<Long, List<String>> faults = new TreeMap<>();
    for (TraceEvent event : cluster.trace().events()) {
      if (event instanceof TraceEvent.Joined joined && !joined.client()) {
        nodes.add(joined.node());
      } else if (event instanceof TraceEvent.FaultBegan began) {
        faults.put(began.fault(), began.nodes());
      } else if (event instanceof TraceEvent.FaultEnded ended) {
        faults.remove(ended.fault());
      }
    }
    faults.values().forEach(nodes::removeAll);
    return nodes.stream().allMatch(cluster::isRunning);
  }

  /** One test for each story, which waits for its end. */
  List<DynamicTest> tests() {
    assertThat(tests).isNotEmpty();
    return tests;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
