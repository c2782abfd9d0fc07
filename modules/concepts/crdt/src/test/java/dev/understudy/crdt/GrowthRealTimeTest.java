package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A single node, because the number of gossip messages depends on the speed of the machine. */
@Isolated("it counts what all threads allocate")
class GrowthRealTimeTest {
  @Test
  @DisplayName("A cluster that traces every version of a set looks only at what has changed")
  void set() {
    assertLinear(
        () -> new CrdtNode<>(OrSet.EMPTY),
        (node, i) -> node.update((set, replica) -> set.add(replica, "e" + i)));
    assertLinear(
        TombstoneNode::new,
        (node, i) -> i % 3 < 2 ? node.add("e" + i) : node.remove("e" + (i - 1)));
  }

  private static <N extends Node> void assertLinear(
      Supplier<N> factory, BiFunction<N, Integer, Future<?>> change) {
    allocatedBy(20, factory.get(), change); // loads the classes
    long few = allocatedBy(200, factory.get(), change);
    assertThat(allocatedBy(2000, factory.get(), change)).isLessThan(30 * few);
  }

  private static <N extends Node> long allocatedBy(
      int items, N node, BiFunction<N, Integer, Future<?>> change) {
    try (Cluster cluster = Cluster.local()) {
      cluster.startEach(name -> node, "athens");
      long before = allocated();
      for (int i = 0; i < items; i++) {
        cluster.await(change.apply(node, i));
      }
      return allocated() - before;
    }
  }

  private static long allocated() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
        .sum();
  }
}
