package dev.understudy.quorum.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.quorum.Version;
import dev.understudy.quorum.lesson.QuorumNode.Copy;
import dev.understudy.quorum.lesson.QuorumNode.State;
import dev.understudy.quorum.lesson.QuorumNode.Store;
import dev.understudy.storage.Command;
import dev.understudy.zoo.quorum.chaos.QuorumNodeSubject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class QuorumNodeTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");

  private static void start(Cluster cluster) {
    cluster.start(() -> new QuorumNode(2, 2), NODES.toArray(String[]::new));
  }

  private static long holders(Cluster cluster, String key) {
    return NODES.stream()
        .filter(node -> cluster.state(node, State.class).copies().containsKey(key))
        .count();
  }

  @Test
  @DisplayName("With R + W > N reads and writes are linearizable, whatever breaks but disks")
  void majorities() {
    assertThat(Batch.of(QuorumNodeSubject.majorities(), 1, SEEDS).problems()).isEmpty();
  }

  @Test
  @DisplayName("With R + W = N a read may miss an acknowledged write")
  void tooFew() {
    Batch batch =
        Batch.of(new QuorumNodeSubject("one-is-enough", () -> new QuorumNode(1, 2)), 1, SEEDS);
    assertThat(batch.problems()).anyMatch(problem -> problem.contains("K1"));
  }

  @Test
  @DisplayName("A read returns a value only when W nodes have it, or the next read may miss it")
  void readsWriteBack() {
    try (Cluster cluster = Cluster.simulated(1)) {
      start(cluster);
      Puppet writer = cluster.join("alice", new Puppet(QuorumNode.Message.class));
      Copy copy = new Copy("toy", "here", new Version(1, "alice", 1));
      cluster.await(writer.tell("byzantium", new Store(copy))); // and it stops there
      cluster.runFor(Duration.ofMillis(20));
      assertThat(holders(cluster, "toy")).isEqualTo(1);
      Client bob = cluster.join("bob", new Client("byzantium"));
      assertThat(cluster.await(bob.get("toy"))).isEqualTo(Outcome.ok("here"));
      assertThat(holders(cluster, "toy")).isGreaterThanOrEqualTo(2);
    }
  }

  @Test
  @DisplayName("A write that is repeated does not come back over a later one")
  void repeatedWrites() {
    try (Cluster cluster = Cluster.simulated(1)) {
      start(cluster);
      Puppet alice = cluster.join("alice", new Puppet(ClientMessage.class));
      Client bob = cluster.join("bob", new Client("byzantium"));
      Request first = new Request("alice", 1, new Command.Put("toy", "here"), "");
      cluster.await(alice.tell("athens", first));
      cluster.runFor(Duration.ofMillis(20));
      cluster.await(bob.put("toy", "there"));
      cluster.await(alice.tell("athens", first));
      cluster.runFor(Duration.ofMillis(20));
      assertThat(alice.state().received()).as("both are answered").hasSize(2);
      assertThat(cluster.await(bob.get("toy"))).isEqualTo(Outcome.ok("there"));

      Request second = new Request("alice", 2, new Command.Put("ball", "here"), "");
      cluster.await(alice.tell("athens", second));
      cluster.runFor(Duration.ofMillis(20));
      cluster.await(alice.tell("athens", first)); // a late duplicate
      cluster.runFor(Duration.ofMillis(20));
      assertThat(cluster.await(bob.get("toy"))).isEqualTo(Outcome.ok("there"));
    }
  }
}
