package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.crdt.internal.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that are too large for one record, in a journal whose records are small. */
class OutgrownRecordTest {
  private static final int MAX_WEIGHT = 200;

  private final List<OrSet> staged = new ArrayList<>();
  private OrSet copy = OrSet.EMPTY;
  private OrSet value = OrSet.EMPTY;
  private DeltaSaver<OrSet> saver = newSaver(true);

  private DeltaSaver<OrSet> newSaver(boolean mayStage) {
    return new DeltaSaver<>(
        () -> mayStage,
        OrSet::merge,
        this::save,
        delta -> staged.add(fitting(delta)),
        staged::clear);
  }

  private void save(Record record) {
    if (record instanceof OrSet) {
      copy = fitting(record);
    }
  }

  private static OrSet fitting(Record record) {
    if (Values.weight(record) > MAX_WEIGHT) {
      throw new IllegalArgumentException("too large");
    }
    return (OrSet) record;
  }

  private void change(OrSet delta) {
    saver.onMerged(value, delta);
    value = value.merge(delta);
    saver.save(value);
  }

  private void fill() {
    for (int i = 0; i < 100; i++) {
      change(value.add("athens", "item " + i));
    }
  }

  private OrSet restart(boolean mayStage) {
    saver = newSaver(mayStage);
    return saver.restore(copy, List.copyOf(staged), OrSet::merge);
  }

  @Test
  @DisplayName("A value that fits no record keeps its deltas through every restart")
  void restarts() {
    fill();
    assertThat(restart(true)).isEqualTo(value);
    change(value.remove("item 7"));
    assertThat(restart(true)).isEqualTo(value);
    assertThat(restart(true)).isEqualTo(value);
  }

  @Test
  @DisplayName("A start puts a value that fits into the copy")
  void wayBack() {
    staged.add(value.add("athens", "bear"));
    restart(true);
    assertThat(copy.elements()).containsExactly("bear");
    assertThat(staged).isEmpty();
  }

  @Test
  @DisplayName(
      "A subclass, which may discard staged records, does not start on ones that must stay")
  void subclass() {
    fill();
    assertThatThrownBy(() -> restart(false)).hasMessageContaining("plain CrdtNode");
    assertThat(restart(true)).isEqualTo(value);
  }

  @Test
  @DisplayName(
      "A peer's whole value is saved in pieces, and a crash after any keeps a replaced element")
  void wholeValue() {
    fill();
    OrSet recovered = value;
    int before = staged.size();
    change(value.merge(value.add("cyrene", "item 7")).merge(value.remove("item 8")));
    assertThat(staged.size() - before).isBetween(2, 3);
    for (OrSet piece : staged.subList(before, staged.size())) {
      recovered = recovered.merge(piece);
      assertThat(recovered.elements()).contains("item 7");
    }
    assertThat(restart(true)).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName("The pieces of a map with concurrent updates and removals merge to that map")
  void maps(long seed) {
    Random random = new Random(seed);
    OrMap<LwwRegister> map = OrMap.empty();
    for (String replica : List.of("athens", "cyrene")) {
      OrMap<LwwRegister> own = OrMap.empty();
      for (int step = 0; step < 100; step++) {
        String key = "key " + random.nextInt(40);
        own = own.merge(
            random.nextInt(4) == 0
                ? own.remove(key)
                : own.update(replica, key, LwwRegister.EMPTY, old -> old.write(replica, 1, key)));
      }
      map = map.merge(own);
    }
    assertSplits(map, OrMap.<LwwRegister>empty(), OrMap::merge);
  }

  @Test
  @DisplayName(
      "A user's record is split by its collections, but only if its merge joins them again")
  void ownRecords() {
    record Shelf(Map<String, Long> counts) {}
    Map<String, Long> counts = new TreeMap<>();
    for (long i = 0; i < 100; i++) {
      counts.put("toy " + i, i);
    }
    Shelf full = new Shelf(counts);
    Shelf empty = new Shelf(Map.of());
    assertSplits(
        full,
        empty,
        (one, other) -> new Shelf(
            new GCounter(one.counts()).merge(new GCounter(other.counts())).counts()));
    BinaryOperator<Shelf> largerWins =
        (one, other) -> one.counts().size() < other.counts().size() ? other : one;
    assertThat(new DeltaSplitter<>(largerWins).split(full, empty)).containsExactly(full);
  }

  private static <S extends Record> void assertSplits(S whole, S empty, BinaryOperator<S> merge) {
    List<S> pieces = new DeltaSplitter<>(merge).split(whole, empty);
    assertThat(pieces).allMatch(piece -> Values.weight(piece) < Values.weight(whole) / 10);
    assertThat(pieces.stream().reduce(empty, merge)).isEqualTo(whole);
  }
}
