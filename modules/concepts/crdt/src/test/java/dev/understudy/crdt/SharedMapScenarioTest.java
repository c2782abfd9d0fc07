package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.WithCluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The map, and the register that it has for each key. */
class SharedMapScenarioTest extends WithCluster {
  record OldProfile(String email) {}

  record Profile(String email, List<String> tags) {}

  private static final Profile ANN = new Profile("ann@example.org", List.of("admin"));

  private <V> SharedMap<V> map(String member, Class<V> type) {
    return SharedMap.at(cluster, member, type);
  }

  private void settle() {
    cluster.runFor(Duration.ofMillis(250));
  }

  private void assertFails(Future<?> call, String... words) {
    assertThatThrownBy(() -> cluster.await(call)).hasMessageContainingAll(words);
  }

  @Test
  @DisplayName(
      "The later of two concurrent writes wins, and a write wins over a concurrent removal")
  void conflicts() {
    cluster.start(SharedMap::member, "athens", "cyrene");
    var athens = map("athens", String.class);
    var cyrene = map("cyrene", String.class);
    cluster.await(athens.put("shelf", "doll"));
    cluster.await(cyrene.when(all -> all.containsKey("shelf")));
    cluster.partition("athens", "cyrene");
    cluster.await(cyrene.put("toy", "rabbit"));
    cluster.await(cyrene.put("shelf", "ball"));
    settle();
    cluster.await(athens.put("toy", "bear"));
    cluster.await(athens.remove("shelf"));
    assertThat(cluster.await(athens.get("shelf"))).isEmpty();
    cluster.heal();
    settle();
    for (var map : List.of(athens, cyrene)) {
      assertThat(cluster.await(map.entries())).isEqualTo(Map.of("shelf", "ball", "toy", "bear"));
    }
  }

  @Test
  @DisplayName("A write replaces what its member has seen, even from a clock that is ahead")
  void wrongClock() {
    cluster.start(SharedMap::member, "athens", "cyrene").skew("athens", Duration.ofHours(1));
    cluster.await(map("athens", String.class).put("toy", "bear"));
    cluster.await(map("cyrene", String.class).when(all -> !all.isEmpty()));
    cluster.await(map("cyrene", String.class).put("toy", "rabbit"));
    settle();
    assertThat(cluster.await(map("athens", String.class).get("toy"))).contains("rabbit");
  }

  @Test
  @DisplayName("A listener hears each change, and a removed value leaves no copy")
  void listener() {
    cluster.start(SharedMap::member, "athens");
    var toys = map("athens", String.class);
    List<Map<String, String>> heard = new ArrayList<>();
    toys.onChange(heard::add);
    settle();
    List.of("bear", "bear", "rabbit").forEach(toy -> cluster.await(toys.put("toy", toy)));
    cluster.await(toys.remove("toy"));
    settle();
    assertThat(heard)
        .containsExactly(Map.of(), Map.of("toy", "bear"), Map.of("toy", "rabbit"), Map.of());
    assertThat(cluster.state("athens", OrMap.class).toString()).doesNotContain("rabbit");
  }

  @Test
  @DisplayName(
      "An older instance neither reads nor replaces a value with a new field, but can remove it")
  void releases() {
    cluster.start(SharedMap::member, "athens");
    var old = map("athens", OldProfile.class);
    var today = map("athens", Profile.class);
    cluster.await(old.put("bob", new OldProfile("bob@example.org")));
    cluster.await(today.put("ann", ANN));
    assertThat(cluster.await(today.get("bob"))).contains(new Profile("bob@example.org", List.of()));
    assertFails(old.get("ann"), "'ann'", "OldProfile.tags");
    assertFails(old.entries(), "'ann'", "OldProfile.tags");
    assertFails(old.put("ann", new OldProfile("")), "'ann'", "OldProfile.tags");
    assertThat(cluster.await(today.get("ann"))).contains(ANN);
    cluster.await(old.remove("ann"));
    assertThat(cluster.await(old.entries())).containsOnlyKeys("bob");
  }

  @Test
  @DisplayName("A bad key fails the call, and not the member")
  void badKeys() {
    cluster.start(SharedMap::member, "athens");
    var toys = map("athens", String.class);
    assertFails(toys.put(null, "bear"), "key is null");
    assertFails(toys.remove(null), "key is null");
    assertFails(toys.put("\uD83D", "bear"), "half a surrogate pair");
    assertThat(cluster.await(toys.entries())).isEmpty();
  }

  @Test
  @DisplayName("A map of counters is not given a register")
  void otherValues() {
    var node = new CrdtNode<>(OrMap.<GCounter>empty());
    cluster.start(() -> node, "athens");
    cluster.await(node.update(
        (map, me) -> map.update(me, "visits", GCounter.ZERO, it -> it.increment(me, 1))));
    assertFails(map("athens", String.class).put("toy", "bear"), "a map of GCounter");
  }

  @Test
  @DisplayName(
      "A register is empty at first, keeps the later write, and protects a value with a new field")
  void register() {
    cluster.start(SharedRegister::member, "athens", "cyrene").partition("athens", "cyrene");
    var today = SharedRegister.at(cluster, "athens", Profile.class);
    var old = SharedRegister.at(cluster, "cyrene", OldProfile.class);
    assertThat(cluster.await(today.get())).isEmpty();
    cluster.await(old.put(new OldProfile("bob@example.org")));
    settle();
    cluster.await(today.put(ANN));
    cluster.heal();
    settle();
    assertFails(old.put(new OldProfile("")), "the register at 'cyrene'", "OldProfile.tags");
    assertThat(cluster.await(today.get())).contains(ANN);
    cluster.await(old.remove());
    assertThat(cluster.await(today.when(Optional::isEmpty))).isEmpty();
  }
}
