package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Refused;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ShardNode.State;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShardPaperTest extends WithCluster {
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");
  private static final List<String> KEYS =
      IntStream.range(0, 30).mapToObj(i -> "cart-" + i).toList();

  private Shopper start() {
    cluster.start(ShardNode::new, NODES.toArray(String[]::new));
    return cluster.join("alice", new Shopper());
  }

  private boolean add(Shopper shopper, String key, String item) {
    return cluster.await(shopper.add(ShardNode.primaryOf(key, NODES), key, item));
  }

  @Test
  @DisplayName("Each key is on one node; with that node it becomes unavailable, and returns")
  void losesAPart() {
    Shopper alice = start();
    assertThat(KEYS).allMatch(key -> add(alice, key, "apples"));
    for (String node : NODES) {
      assertThat(cluster.state(node, State.class).versions())
          .isNotEmpty()
          .allSatisfy(
              (key, version) -> assertThat(ShardNode.primaryOf(key, NODES)).isEqualTo(node));
    }
    cluster.crash("byzantium");
    for (String key : KEYS) {
      boolean isUp = !ShardNode.primaryOf(key, NODES).equals("byzantium");
      assertThat(add(alice, key, "bread")).as(key).isEqualTo(isUp);
    }
    cluster.restart("byzantium");
    assertThat(KEYS).allMatch(key -> add(alice, key, "cheese"));
    assertThat(cluster.state("byzantium", State.class).versions().values())
        .isNotEmpty()
        .allMatch(version -> version.value().equals("apples cheese"));
  }

  @Test
  @DisplayName("A primary refuses to overwrite what the client has not seen, instead of a conflict")
  void refusesStaleWrites() {
    Shopper alice = start();
    String primary = ShardNode.primaryOf("x", NODES);
    assertThat(add(alice, "x", "apples")).isTrue();
    Puppet bob = cluster.join("bob", new Puppet(ActiveActiveMessage.class));
    cluster.await(bob.tell(primary, new Write("x", "bread", Context.NONE)));
    cluster.runFor(Duration.ofMillis(20));
    assertThat(bob.state().received()).containsExactly(new Refused());
    assertThat(add(alice, "x", "cheese")).isTrue();
    assertThat(cluster.state(primary, State.class).versions().get("x").value())
        .isEqualTo("apples cheese");
  }

  @Test
  @DisplayName("A node refuses the keys of other primaries")
  void refusesForeignKeys() {
    start();
    Puppet bob = cluster.join("bob", new Puppet(ActiveActiveMessage.class));
    for (String node : NODES) {
      cluster.await(bob.tell(node, new Write("x", "bread", Context.NONE)));
    }
    cluster.runFor(Duration.ofMillis(20));
    assertThat(bob.state().received())
        .hasSize(3)
        .filteredOn(Values.class::isInstance)
        .hasSize(1);
  }

  @Test
  @DisplayName(
      "What a client saw before the disk was lost does not count for what was written since")
  void survivesLossOfDisk() {
    Shopper alice = start();
    String primary = ShardNode.primaryOf("x", NODES);
    assertThat(add(alice, "x", "apples")).isTrue();
    Dot seen = cluster.state(primary, State.class).versions().get("x").dot();
    cluster.crash(primary);
    cluster.loseDisk(primary);
    cluster.restart(primary);
    assertThat(add(alice, "x", "bread")).isTrue();
    Puppet bob = cluster.join("bob", new Puppet(ActiveActiveMessage.class));
    Context context = new Context(VersionVector.EMPTY.with(seen), HybridTime.ZERO);
    cluster.await(bob.tell(primary, new Write("x", "cheese", context)));
    cluster.runFor(Duration.ofMillis(20));
    assertThat(bob.state().received()).containsExactly(new Refused());
  }
}
