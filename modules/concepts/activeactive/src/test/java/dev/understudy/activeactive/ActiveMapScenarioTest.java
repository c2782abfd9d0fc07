package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ActiveMapScenarioTest extends WithCluster {
  record Toy(String name) {}

  record PricedToy(String name, int price) {}

  private static final Toy BEAR = new Toy("bear");
  private static final Toy RABBIT = new Toy("rabbit");

  private ActiveMap<Toy> athens;
  private ActiveMap<Toy> cyrene;

  private void start(Supplier<Node> factory) {
    cluster.start(factory, "athens", "cyrene");
    athens = ActiveMap.at(cluster, "athens", Toy.class);
    cyrene = ActiveMap.at(cluster, "cyrene", Toy.class);
  }

  private void writeApart(Supplier<Future<?>> atAthens, Supplier<Future<?>> atCyrene) {
    cluster.partition("athens", "cyrene");
    cluster.await(atAthens.get());
    settle();
    cluster.await(atCyrene.get());
    cluster.heal();
    settle();
  }

  private void settle() {
    cluster.runFor(Duration.ofMillis(200));
  }

  private void assertFails(Future<?> call, String... words) {
    assertThatThrownBy(() -> cluster.await(call)).hasMessageContainingAll(words);
  }

  @Test
  @DisplayName("Writes that follow each other replace each other, at any member")
  void noConflict() {
    start(ActiveMap::member);
    assertThat(cluster.await(athens.get("toy"))).isEmpty();
    cluster.await(athens.put("toy", new Toy("ball")));
    cluster.await(athens.put("toy", BEAR));
    cluster.await(cyrene.when("toy", List.of(BEAR)::equals));
    cluster.await(cyrene.put("toy", RABBIT));
    cluster.await(athens.when("toy", List.of(RABBIT)::equals));
    cluster.await(athens.remove("toy"));
    cluster.await(cyrene.when("toy", List::isEmpty));
    assertThat(cluster.await(cyrene.entries())).isEmpty();
    int keys = cluster.read("cyrene", ActiveActiveNode.class, node -> node.listeners.size());
    assertThat(keys).as("keys that still have listeners").isZero();
  }

  @Test
  @DisplayName("Siblings stay until an update has seen them: neither get nor put picks one")
  void siblings() {
    start(ActiveMap::member);
    writeApart(() -> athens.put("toy", BEAR), () -> cyrene.put("toy", RABBIT));
    assertFails(athens.get("toy"), "'toy' has 2 values", "siblings(key)");
    assertFails(athens.put("toy", new Toy("ball")), "'toy' has 2 values", "update(key");
    assertFails(athens.update("toy", toys -> toys.get(2)), "2");
    assertThat(cluster.await(athens.entries())).isEqualTo(Map.of("toy", List.of(BEAR, RABBIT)));
    Toy both = cluster.await(athens.update("toy", toys -> new Toy(toys.size() + " toys")));
    settle();
    assertThat(cluster.await(cyrene.get("toy"))).contains(both).contains(new Toy("2 toys"));
  }

  @Test
  @DisplayName("A removal keeps a concurrent write, and that of an absent key stores nothing")
  void removal() {
    start(ActiveMap::member);
    cluster.await(athens.remove("nothing"));
    cluster.await(athens.put("toy", BEAR));
    settle();
    writeApart(() -> athens.put("toy", RABBIT), () -> cyrene.remove("toy"));
    assertThat(cluster.await(cyrene.siblings("toy"))).containsExactly(RABBIT);
    assertThat(cluster.state("athens", ActiveActiveNode.State.class).versions())
        .containsOnlyKeys("toy");
  }

  @Test
  @DisplayName(
      "The last writer wins, and a wrong clock does not beat a write that has seen its value")
  void lastWriterWins() {
    start(ActiveMap::lastWriterWins);
    writeApart(() -> athens.put("toy", BEAR), () -> cyrene.put("toy", RABBIT));
    assertThat(cluster.await(athens.get("toy"))).contains(RABBIT);
    cluster.skew("athens", Duration.ofDays(400));
    cluster.await(athens.put("toy", BEAR));
    cluster.await(cyrene.when("toy", List.of(BEAR)::equals));
    cluster.await(cyrene.put("toy", RABBIT));
    settle();
    assertThat(cluster.await(athens.get("toy"))).contains(RABBIT);
  }

  @Test
  @DisplayName("A write that a node refuses for its clock fails")
  void refused() {
    start(() -> new ActiveActiveNode(new ConflictStrategy.Siblings(), Duration.ofSeconds(1)));
    cluster.skew("athens", Duration.ofHours(1));
    cluster.await(athens.put("toy", BEAR));
    settle();
    assertFails(athens.put("toy", RABBIT), "'athens' has refused", "clock");
  }

  @Test
  @DisplayName("A handle and its listener outlast a restart, and hear of a lost disk")
  void restart() {
    start(ActiveMap::member);
    List<List<Toy>> heard = new ArrayList<>();
    cluster.await(athens.put("toy", BEAR));
    athens.onChange("toy", heard::add);
    settle();
    cluster.crash("athens");
    assertFails(athens.get("toy"), "'athens' is down");
    cluster.restart("athens");
    cluster.await(cyrene.put("toy", RABBIT));
    settle();
    cluster.crash("athens");
    cluster.loseDisk("athens");
    cluster.isolate("cyrene");
    cluster.restart("athens");
    settle();
    assertThat(heard).containsExactly(List.of(BEAR), List.of(RABBIT), List.of());
  }

  @Test
  @DisplayName(
      "An older instance neither reads nor replaces a value with a new field, but can remove it")
  void unreadable() {
    start(ActiveMap::member);
    var priced = ActiveMap.at(cluster, "cyrene", PricedToy.class);
    var waiting = athens.when("toy", toys -> !toys.isEmpty());
    cluster.await(priced.put("toy", new PricedToy("bear", 9)));
    assertFails(waiting, "'toy'", "Toy.price");
    assertFails(athens.get("toy"), "'toy'", "Toy.price");
    assertFails(athens.put("toy", RABBIT), "'toy'", "Toy.price");
    assertFails(athens.update("toy", _ -> RABBIT), "'toy'", "Toy.price");
    settle();
    assertThat(cluster.await(priced.get("toy"))).contains(new PricedToy("bear", 9));
    cluster.await(athens.remove("toy"));
    cluster.await(athens.put("toy", RABBIT));
    cluster.await(priced.when("toy", List.of(new PricedToy("rabbit", 0))::equals));
  }

  @Test
  @DisplayName("Siblings that are equal count as one, however they were encoded")
  void equalSiblings() {
    start(ActiveMap::member);
    var priced = ActiveMap.at(cluster, "cyrene", PricedToy.class);
    writeApart(() -> athens.put("toy", BEAR), () -> priced.put("toy", new PricedToy("bear", 0)));
    assertThat(cluster.await(priced.get("toy"))).contains(new PricedToy("bear", 0));
  }

  @Test
  @DisplayName("Bad input fails the call and not the member, and a wrong kind of member is named")
  void badInput() {
    start(ActiveMap::member);
    assertFails(athens.put(null, BEAR), "key is null");
    assertFails(athens.put("toy", null), "Toy is null");
    assertFails(athens.update("toy", _ -> null), "Toy is null");
    assertFails(athens.put("toy", new Toy("x".repeat(1_000_000))), "limit");
    assertThat(cluster.await(athens.entries())).isEmpty();
    cluster.outsider("alice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ActiveMap.at(cluster, "alice", Toy.class))
        .withMessageContaining("ActiveMap::member");
  }

  @Test
  @DisplayName("A full disk stops the member, as it does for a write that came as a message")
  void fullDisk() {
    start(ActiveMap::member);
    cluster.begin(new Fault.DiskFull("athens", 0));
    assertFails(athens.put("toy", BEAR), "'athens' went down");
  }
}
