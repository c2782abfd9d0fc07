package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Point;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that is large enough to be saved as deltas. */
@Isolated("it counts allocated bytes")
class DeltaSaverScenarioTest {
  private static final int LARGE = 300;

  private CrdtNode<OrSet> node; // the one that was created last
  private Supplier<CrdtNode<OrSet>> factory = () -> new CrdtNode<>(OrSet.EMPTY);

  private CrdtNode<OrSet> newNode() {
    node = factory.get();
    return node;
  }

  private Future<OrSet> add(String item) {
    return node.update((set, replica) -> set.add(replica, item));
  }

  private void fill(Cluster cluster, int items) {
    for (int i = 0; i < items; i++) {
      cluster.await(add("item " + i));
    }
  }

  private static void restart(Cluster cluster) {
    cluster.powerOff("athens");
    cluster.restart("athens");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Ten times the items allocate about ten times the bytes, on three simulated disks")
  void growth() {
    allocatedBy(20); // loads the classes
    assertThat(allocatedBy(10 * LARGE)).isLessThan(20 * allocatedBy(LARGE));
  }

  private long allocatedBy(int items) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Cluster cluster = Cluster.simulated(1).start(this::newNode, "a", "b", "c")) {
      long before = threads.getCurrentThreadAllocatedBytes();
      fill(cluster, items);
      return threads.getCurrentThreadAllocatedBytes() - before;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName("A crash at any write keeps each addition and removal that was confirmed")
  void crashes(long seed) {
    Random random = new Random(seed);
    try (Cluster cluster = Cluster.simulated(seed).start(this::newNode, "athens")) {
      fill(cluster, LARGE);
      Set<String> expected = new TreeSet<>(node.state().elements());
      for (int step = 0; step < 1500; step++) {
        if (step % 500 == 0) {
          cluster.begin(new Fault.Failpoint("athens", Point.AFTER_SAVE, 1 + random.nextInt(499)));
        }
        String item = "item " + random.nextInt(2 * LARGE);
        Future<OrSet> change =
            expected.contains(item) ? node.update((set, replica) -> set.remove(item)) : add(item);
        cluster.runUntil(
            () -> change.isComplete() || !cluster.isRunning("athens"), Duration.ofSeconds(1));
        if (!change.succeeded()) {
          restart(cluster);
        }
        if (change.succeeded() ? !expected.contains(item) : isThere(item)) {
          expected.add(item);
        } else {
          expected.remove(item);
        }
      }
      restart(cluster);
      assertThat(node.state().elements()).isEqualTo(expected);
    }
  }

  private boolean isThere(String item) {
    return node.state().elements().contains(item);
  }

  @Test
  @DisplayName("What a peer has sent survives a restart without that peer")
  void fromAPeer() {
    try (Cluster cluster = Cluster.simulated(1).start(this::newNode, "athens", "cyrene")) {
      fill(cluster, LARGE);
      OrSet all = node.state();
      cluster.runFor(Duration.ofSeconds(1));
      cluster.crash("cyrene");
      restart(cluster);
      assertThat(node.state()).isEqualTo(all);
    }
  }

  @Test
  @DisplayName("A subclass takes over the deltas, and may then free its disk as it likes")
  void subclass() {
    try (Cluster cluster = Cluster.simulated(1).start(this::newNode, "athens")) {
      fill(cluster, LARGE);
      factory = () -> new CrdtNode<>(OrSet.EMPTY) {
        @Override
        protected void endOfTurn() {
          super.endOfTurn();
          replaceLog(0, List.of());
        }
      };
      restart(cluster);
      restart(cluster);
      cluster.await(add("bear"));
      cluster.await(add("rabbit"));
      cluster.runFor(Duration.ofSeconds(1));
      restart(cluster);
      assertThat(node.state().elements()).hasSize(LARGE + 2);
    }
  }

  @Test
  @DisplayName("What a subclass stages is its own, even on a disk that had deltas")
  void subclassStages() {
    record Part(String text) {}
    class Collector extends CrdtNode<OrSet> {
      List<Part> found = List.of();

      Collector() {
        super(OrSet.EMPTY);
      }

      @Override
      protected void onStart() {
        super.onStart();
        if (load(Part.class).isPresent()) {
          found = loadStaged(Part.class);
        } else {
          stage(new Part("paw"));
          save(new Part("begun"));
        }
      }
    }
    try (Cluster cluster = Cluster.simulated(1).start(this::newNode, "athens")) {
      fill(cluster, LARGE);
      factory = Collector::new;
      restart(cluster);
      restart(cluster);
      assertThat(node.state().elements()).hasSize(LARGE);
      List<Part> found = cluster.read("athens", Collector.class, it -> it.found);
      assertThat(found).containsExactly(new Part("paw"));
    }
  }

  @Test
  @DisplayName("The node from before a restart refuses an update, instead of never answering")
  void staleNode() {
    try (Cluster cluster = Cluster.simulated(1).start(this::newNode, "athens")) {
      CrdtNode<OrSet> old = node;
      restart(cluster);
      assertThat(old.update((set, replica) -> set.add(replica, "bear")).cause())
          .hasMessageContaining("'athens' has crashed");
    }
  }

  @Test
  @DisplayName("A guest, which can stage nothing, saves its whole value")
  void guest() {
    class Host extends Node {
      @Override
      protected Handlers handlers() {
        return Handlers.of().hosts("set", newNode(), role -> {});
      }
    }
    try (Cluster cluster = Cluster.simulated(1).start(Host::new, "athens")) {
      fill(cluster, LARGE);
      restart(cluster);
      assertThat(node.state().elements()).hasSize(LARGE);
    }
  }
}
