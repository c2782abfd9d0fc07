package dev.understudy.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.quorum.Change.Copy;
import dev.understudy.quorum.Change.Hint;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it counts allocated bytes")
class KeeperCostTest {
  private static final Rules RULES = Rules.of(2, 2, 2).compareEvery(Duration.ofMillis(100));

  @Test
  @DisplayName("After a write, a comparison hashes the copies of one leaf and not all copies")
  void hashesWhatChanged() {
    AtomicInteger hashed = new AtomicInteger();
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(
          () -> new Keeper(RULES) {
            @Override
            protected long leafHash(Copy copy) {
              hashed.incrementAndGet();
              return super.leafHash(copy);
            }
          },
          "athens",
          "cyrene");
      Client alice = cluster.join("alice", new Client("athens"));
      for (int key = 0; key < 100; key++) {
        cluster.await(alice.put("k" + key, "v"));
      }
      cluster.runFor(Duration.ofSeconds(1));
      hashed.set(0);
      cluster.await(alice.put("k0", "w"));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(hashed.get()).isBetween(2, 10);
    }
  }

  @Test
  @DisplayName("A tree that was changed step by step has the hashes of one that is built at once")
  void sameHashes() {
    Random random = new Random(1);
    SortedMap<String, Copy> copies = new TreeMap<>();
    MerkleTree changed = new MerkleTree(List.of(), MerkleTree::leafHash);
    for (int step = 1; step <= 1000; step++) {
      String key = "k" + random.nextInt(200);
      if (random.nextBoolean()) {
        copies.put(key, copy(key, step));
        changed.put(copies.get(key));
      } else {
        copies.remove(key);
        changed.remove(key);
      }
      if (step % 50 == 0) {
        MerkleTree built = new MerkleTree(copies.values(), MerkleTree::leafHash);
        assertThat(changed.below("")).as("step %d", step).isEqualTo(built.below(""));
      }
    }
  }

  @Test
  @DisplayName("Finding the tombstones and the next hints costs nothing for the other copies")
  void backgroundWork() {
    assertThat(bytesOfBackgroundWork(5000)).isLessThan(2 * bytesOfBackgroundWork(100));
  }

  private static long bytesOfBackgroundWork(int keys) {
    Shelf shelf = new Shelf();
    for (int key = 0; key < keys; key++) {
      shelf.apply(copy("k" + key, 1));
      shelf.apply(new Hint("cyrene", copy("k" + key, 1)));
    }
    assertThat(shelf.hints(100)).isEqualTo(shelf.hints().subList(0, 100));
    assertThat(shelf.tombstones()).isEmpty();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    int found = shelf.hints(100).size() + shelf.tombstones().size();
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(found).isEqualTo(100);
    return bytes;
  }

  private static Copy copy(String key, long counter) {
    return new Copy(key, "v", new Version(counter, "alice", counter), 0);
  }
}
