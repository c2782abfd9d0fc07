package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alice and bob have read a cart with a ball, and alice has put a bear in its place. */
class RecentReadsScenarioTest extends WithCluster {
  private Client alice;
  private Client bob;

  private void start(Client ofBob) {
    Blueprint.activeActive(new ConflictStrategy.Siblings()).start(cluster, "a", "b");
    alice = cluster.join("alice", new Client("a"));
    bob = cluster.join("bob", ofBob);
    spread(alice.put("cart", "ball"));
    spread(alice.get("cart"));
    spread(bob.get("cart"));
    spread(alice.put("cart", "bear"));
  }

  private void spread(Future<Outcome<String>> call) {
    assertThat(cluster.await(call).isOk()).isTrue();
    cluster.runFor(Duration.ofMillis(200));
  }

  private void assertCart(String... siblings) {
    assertThat(cluster.read(ActiveReplica.class, ActiveReplica::data).values())
        .hasSize(2)
        .allSatisfy(data ->
            assertThat(SiblingText.parse(data.get("cart"))).containsExactlyInAnyOrder(siblings));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  @DisplayName("Each client replaces what it has read or written, also at the same member")
  void replacesItsOwn(String member) {
    start(new Client(member));
    for (int round = 0; round < 20; round++) {
      spread(bob.put("cart", "rabbit " + round));
      spread(alice.put("cart", "bear " + round));
      assertCart("bear " + round, "rabbit " + round);
    }
    spread(bob.delete("cart"));
    assertCart("bear 19");
    spread(bob.get("cart"));
    spread(bob.put("cart", "owl"));
    assertCart("owl");
  }

  @Test
  @DisplayName(
      "Very many readers of one key at one member lose nothing, and its vectors stay short")
  void crowd() {
    start(new Client("a"));
    List<Client> crowd = IntStream.range(0, 20)
        .mapToObj(i -> cluster.join("c" + i, new Client("a")))
        .toList();
    crowd.forEach(client -> cluster.await(client.get("cart")));
    crowd.forEach(client -> cluster.await(client.put("cart", "first of " + client.self())));
    spread(crowd.get(19).put("cart", "second"));

    String cart = cluster.read("a", ActiveReplica.class, ActiveReplica::data).get("cart");
    assertThat(SiblingText.parse(cart)).contains("second", "first of c18", "first of c0");
    assertThat(cluster.state("a", ActiveActiveNode.State.class).known().numbers())
        .hasSize(16);
  }

  @Test
  @DisplayName(
      "A put without a read replaces all that the member has, and so does one after a restart")
  void blind() {
    start(new Client("b"));
    spread(bob.put("cart", "rabbit"));
    spread(cluster.client("carol").put("cart", "owl"));
    assertCart("owl");
    cluster.crash("b");
    cluster.restart("b");
    spread(bob.put("cart", "fox"));
    assertCart("fox");
  }

  @Test
  @DisplayName("A client has not read the value to which it has appended")
  void append() {
    start(new Client("b"));
    spread(bob.append("cart", "+owl"));
    spread(bob.put("cart", "rabbit"));
    assertCart("bear+owl", "rabbit");
  }

  @Test
  @DisplayName("A late duplicate of a read is no new read")
  void duplicate() {
    start(new Client("b"));
    cluster.tell("bob", "b", get("cart"));
    cluster.runFor(Duration.ofMillis(100));
    spread(bob.put("cart", "rabbit"));
    assertCart("bear", "rabbit");
  }

  @Test
  @DisplayName("A client that returns from another member is in no conflict with itself")
  void returns() {
    try (Cluster two = Cluster.simulated(1)) {
      Blueprint.activeActive(new ConflictStrategy.Siblings()).start(two, "athens", "cyrene");
      Client carol = two.client("carol");
      two.await(carol.get("toy"));
      two.isolate("athens");
      two.await(carol.put("toy", "bear"));
      two.heal();
      two.runFor(Duration.ofSeconds(1));
      two.isolate("cyrene");
      two.await(carol.put("toy", "fox"));

      assertThat(two.await(carol.get("toy"))).isEqualTo(Outcome.ok("fox"));
    }
  }

  @Test
  @DisplayName("A concurrent client is one reader, whatever else it has in flight")
  void concurrent() {
    start(Client.concurrent());
    bob.get("other");
    spread(bob.put("cart", "rabbit"));
    assertCart("bear", "rabbit");
  }

  @ParameterizedTest
  @CsvSource({"10000, 0", "10, 1000000"})
  @DisplayName("A member forgets its oldest read when it has too many, or their keys are too long")
  void bounded(int count, int length) {
    RecentReads reads = new RecentReads();
    reads.onRead(get("cart"), VersionVector.EMPTY);
    for (int i = 0; i < count; i++) {
      assertThat(reads.seenBy(get("cart"))).isPresent();
      reads.onRead(get("x".repeat(length) + i), VersionVector.EMPTY);
    }
    assertThat(reads.seenBy(get("cart"))).isEmpty();
  }

  private static Request get(String key) {
    return new Request("bob", 1, new Command.Get(key));
  }
}
