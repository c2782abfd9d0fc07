package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.cluster.Cluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it counts allocated bytes")
class ActiveActiveCostTest {
  @Test
  @DisplayName("A sync between nodes that agree costs the same, however many keys they have")
  void idleSync() {
    assertThat(bytesOfIdleSeconds(1500)).isLessThan(2 * bytesOfIdleSeconds(15));
  }

  @Test
  @DisplayName("Siblings are not compared each with each")
  void manySiblings() {
    int count = 200;
    AtomicInteger reads = new AtomicInteger();
    List<Version> siblings = new AbstractList<>() {
      @Override
      public Version get(int index) {
        reads.incrementAndGet();
        Dot dot = new Dot("athens", index + 1L);
        return new Version("toy", "v" + index, dot, VersionVector.EMPTY, 0, HybridTime.ZERO);
      }

      @Override
      public int size() {
        return count;
      }
    };
    assertThat(new ConflictStrategy.Siblings().keep(siblings)).hasSize(count);
    assertThat(reads.get()).isLessThan(5 * count);
  }

  @Test
  @DisplayName("A merge reads about as much for each sibling, however many there are")
  void manyMerged() {
    assertThat(charactersForEachSibling(2048)).isLessThan(2 * charactersForEachSibling(64));
  }

  private static long charactersForEachSibling(int count) {
    AtomicInteger characters = new AtomicInteger();
    ConflictStrategy joining = new ConflictStrategy.Merge((one, other) -> {
      characters.addAndGet(one.length() + other.length());
      return one + other;
    });
    List<String> values =
        IntStream.range(0, count).mapToObj(i -> "v" + (10_000 + i)).toList();
    List<Version> siblings = values.stream()
        .map(it -> new Version("toy", it, new Dot(it, 1), VersionVector.EMPTY, 0, HybridTime.ZERO))
        .toList();
    assertThat(joining.read(siblings)).containsExactly(String.join("", values));
    return characters.get() / count;
  }

  private static long bytesOfIdleSeconds(int keys) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(
          () -> new ActiveActiveNode(new ConflictStrategy.Siblings(), Duration.ofDays(1)),
          "athens",
          "cyrene");
      for (int key = 0; key < keys; key++) {
        cluster.tell("alice", "athens", new Write("k" + key, "v", Context.NONE));
      }
      cluster.runFor(Duration.ofSeconds(2));
      assertThat(cluster.state("cyrene", ActiveActiveNode.State.class).versions())
          .hasSize(keys);
      long before = threads.getCurrentThreadAllocatedBytes();
      cluster.runFor(Duration.ofSeconds(2));
      return threads.getCurrentThreadAllocatedBytes() - before;
    }
  }
}
