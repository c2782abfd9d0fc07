package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Single promises of {@link CrdtNode}. */
class CrdtNodePaperTest extends WithCluster {
  private final List<CrdtNode<GCounter>> nodes = new ArrayList<>(); // including restarted ones

  private CrdtNode<GCounter> node() {
    nodes.add(new CrdtNode<>(GCounter.ZERO));
    return nodes.get(nodes.size() - 1);
  }

  private void increment(CrdtNode<GCounter> node) {
    cluster.await(node.update((counter, replica) -> counter.increment(replica, 1)));
  }

  @Test
  @DisplayName("A change reaches all peers at once, as a delta")
  void shipsDeltas() {
    cluster.start(this::node, "athens", "byzantium", "cyrene");
    increment(nodes.get(0));
    cluster.runFor(Duration.ofMillis(5));
    assertThat(cluster.state("byzantium", GCounter.class).value()).isEqualTo(1);
    assertThat(cluster.state("cyrene", GCounter.class).value()).isEqualTo(1);
  }

  @Test
  @DisplayName("D4 A node that lost its disk continues to count, under another name")
  void survivesLossOfDisk() {
    cluster.start(this::node, "athens", "byzantium");
    increment(nodes.get(0));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash("athens");
    cluster.loseDisk("athens");
    cluster.isolate("athens"); // so that it does not learn its old count first
    cluster.restart("athens");
    cluster.runFor(Duration.ofMillis(20));
    increment(nodes.get(2));
    cluster.heal();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(cluster.state("byzantium", GCounter.class).value()).isEqualTo(2);
  }

  @Test
  @DisplayName("A refused change fails for its caller, and the node continues")
  void refusedChange() {
    cluster.start(this::node, "athens");
    assertThatThrownBy(() -> cluster.await(
            nodes.get(0).update((counter, replica) -> counter.increment(replica, -1))))
        .hasStackTraceContaining("cannot grow by -1");
    increment(nodes.get(0));
    assertThat(cluster.state("athens", GCounter.class).value()).isEqualTo(1);
  }
}
