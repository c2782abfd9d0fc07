package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.RecordCodec;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Single promises of the types. */
class CrdtPaperTest {
  @Test
  @DisplayName("D5 Removed elements of an OR-set leave one number per replica, and stay removed")
  void leavesNoTombstones() {
    OrSet late = OrSet.EMPTY.merge(OrSet.EMPTY.add("athens", "e0"));
    OrSet set = late;
    for (int i = 1; i <= 100; i++) {
      set = set.merge(set.add("athens", "e" + i));
    }
    for (int i = 0; i <= 100; i++) {
      set = set.merge(set.remove("e" + i));
    }
    assertThat(set)
        .isEqualTo(new OrSet(Map.of(), new DotContext(Map.of("athens", 101L), Set.of())));
    assertThat(set.merge(late)).isEqualTo(set);
  }

  @Test
  @DisplayName("A register has the last value written, although the clock was set back")
  void writesAfterWhatItOverwrites() {
    LwwRegister first = LwwRegister.EMPTY.write("byzantium", 1000, "first");
    assertThat(first.merge(first.write("athens", 10, "second")).value()).isEqualTo("second");
  }

  @Test
  @DisplayName(
      "A removed key of a map returns without its old content, but with concurrent changes")
  void removedKeyReturnsEmpty() {
    OrMap<OrSet> map = put(put(OrMap.empty(), "athens", "milk"), "athens", "bread");
    OrMap<OrSet> removed = map.merge(map.remove("basket"));
    assertThat(removed.get("basket")).isEmpty();
    OrMap<OrSet> concurrent = put(map, "byzantium", "eggs");
    assertThat(removed.merge(concurrent).get("basket").orElseThrow().elements())
        .containsExactly("eggs");
    assertThat(put(removed, "athens", "tea").get("basket").orElseThrow().elements())
        .containsExactly("tea");
  }

  private static OrMap<OrSet> put(OrMap<OrSet> map, String replica, String element) {
    return map.merge(
        map.update(replica, "basket", OrSet.EMPTY, basket -> basket.add(replica, element)));
  }

  @Test
  @DisplayName("Concurrent writes to a multi-value register are both kept, until somebody chooses")
  void keepsConcurrentWrites() {
    MvRegister left = MvRegister.EMPTY.write("athens", "red");
    MvRegister both = left.merge(MvRegister.EMPTY.write("byzantium", "blue"));
    assertThat(both.values()).containsExactly("blue", "red");
    assertThat(both.merge(both.write("athens", "green")).values()).containsExactly("green");
  }

  @Test
  @DisplayName("An element that was removed from a two-phase set cannot be added again")
  void removalIsFinal() {
    TwoPhaseSet set = TwoPhaseSet.EMPTY.merge(TwoPhaseSet.EMPTY.add("milk"));
    TwoPhaseSet removed = set.merge(set.remove("milk"));
    assertThat(removed.merge(removed.add("milk")).elements()).isEmpty();
  }

  @Test
  @DisplayName("A counter refuses negative increments and overflows")
  void refusesWrongAmounts() {
    assertThatThrownBy(() -> GCounter.ZERO.increment("athens", -1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("-1");
    GCounter full = GCounter.ZERO.increment("athens", Long.MAX_VALUE);
    assertThatThrownBy(() -> full.increment("athens", 1)).isInstanceOf(ArithmeticException.class);
  }

  @Test
  @DisplayName("A value is independent of the collections from which it was created")
  void copies() {
    Map<String, Long> counts = new TreeMap<>(Map.of("athens", 1L));
    GCounter counter = new GCounter(counts);
    counts.put("athens", 2L);
    assertThat(counter.value()).isEqualTo(1);
    assertThat(counter).isEqualTo(new GCounter(Collections.singletonMap("athens", 1L)));
  }

  @Test
  @DisplayName("D4 A sum over replicas is exact or refused")
  void sumsDoNotOverflow() {
    GCounter full = GCounter.ZERO.increment("athens", Long.MAX_VALUE);
    GCounter over = full.merge(full.increment("byzantium", 2));
    assertThatThrownBy(over::value).hasMessageContaining("9223372036854775809");
    assertThatThrownBy(new PnCounter(GCounter.ZERO, over)::value).hasMessageContaining("overflows");
    assertThat(new PnCounter(over, full).value()).isEqualTo(2);
  }

  @Test
  @DisplayName(
      "D4 No replica can count under the name that stored counters use for a cleared count")
  void reservesClearedNames() {
    GCounter stored = new GCounter(Map.of("athens", 10L, "cleared:athens", 3L));
    assertThat(stored.value()).isEqualTo(7);
    assertThat(stored.clear().counts()).isEqualTo(Map.of("athens", 10L, "cleared:athens", 10L));
    assertThatThrownBy(() -> stored.increment("cleared:athens", 3))
        .hasMessageContaining("'cleared:athens' another name");
    assertThatThrownBy(() -> PnCounter.ZERO.add("cleared:athens", -3))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("A map that was stored without versions is read")
  void readsMapWithoutVersions() {
    RecordCodec codec = new RecordCodec();
    OrMap<OrSet> map = put(OrMap.empty(), "athens", "milk");
    JsonObject stored = codec.encode(map).toJsonObject();
    assertThat(stored.remove("versions")).isNotNull();
    assertThat((Object) codec.decode(stored.toBuffer(), OrMap.class)).isEqualTo(map);
  }
}
