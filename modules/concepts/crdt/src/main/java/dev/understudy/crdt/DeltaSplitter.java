package dev.understudy.crdt;

import dev.understudy.crdt.internal.Values;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;

/**
 * Divides a delta that is too large for one record of a journal, such as a peer's whole value. It
 * halves the collections in the delta, and uses the halves only if their merge is that delta again.
 */
final class DeltaSplitter<S extends Record> {
  private static final int MIN_PIECES = 64; // so that little of what is known is saved again
  private static final long MAX_WEIGHT = 30_000; // fits a record even if each letter is escaped

  private final BinaryOperator<S> merge;

  DeltaSplitter(BinaryOperator<S> merge) {
    this.merge = merge;
  }

  /** The pieces that change a known value as the delta does. What cannot be halved stays whole. */
  List<S> split(S delta, S known) {
    return split(delta, known, Math.min(MAX_WEIGHT, Values.weight(delta) / MIN_PIECES));
  }

  private List<S> split(S delta, S known, long maxWeight) {
    if (merge.apply(known, delta).equals(known)) {
      return List.of();
    }
    List<S> halves = Values.weight(delta) > maxWeight ? halvesOf(delta) : List.of();
    return halves.isEmpty()
        ? List.of(delta)
        : halves.stream()
            .flatMap(half -> split(half, known, maxWeight).stream())
            .toList();
  }

  @SuppressWarnings("unchecked") // half of a record has the class of that record
  private List<S> halvesOf(S delta) {
    try {
      List<S> halves = List.of((S) Half.FIRST.of(delta), (S) Half.SECOND.of(delta));
      boolean isExact = merge.apply(halves.get(0), halves.get(1)).equals(delta);
      return isExact && !halves.contains(delta) ? halves : List.of();
    } catch (ReflectiveOperationException | RuntimeException refusedByItsType) {
      return List.of();
    }
  }

  private enum Half {
    FIRST,
    SECOND;

    Object of(Object value) throws ReflectiveOperationException {
      return switch (value) {
        case OrSet set -> ofOrSet(set);
        case OrMap<?> map -> ofOrMap(map);
        case Record other -> ofRecord(other);
        case Map<?, ?> map -> ofMap(map);
        case Set<?> set -> ofSet(set);
        case List<?> list -> ofElements(list);
        case null, default -> value;
      };
    }

    /** Removals come last, or a crash between two pieces could lose an element that was replaced. */
    private OrSet ofOrSet(OrSet set) {
      Set<Dot> all = new LinkedHashSet<>();
      set.additions().values().forEach(all::addAll);
      set.context()
          .vector()
          .forEach((replica, last) ->
              LongStream.rangeClosed(1, last).forEach(number -> all.add(new Dot(replica, number))));
      all.addAll(set.context().detached());
      Set<Dot> half = ofSet(all);
      Map<String, Set<Dot>> additions = new TreeMap<>(set.additions());
      additions.replaceAll((element, dots) ->
          Table.of(new TreeSet<>(dots.stream().filter(half::contains).toList())));
      additions.values().removeIf(Set::isEmpty);
      return new OrSet(additions, DotContext.of(half));
    }

    private <V extends Crdt<V>> OrMap<V> ofOrMap(OrMap<V> map) {
      OrSet present = ofOrSet(map.present());
      Map<String, V> removed = new TreeMap<>(map.values());
      removed.keySet().removeAll(map.keys());
      Map<String, V> values = ofMap(removed);
      present.elements().forEach(key -> values.put(key, map.values().get(key)));
      Map<String, List<OrMap.Version<V>>> versions = new TreeMap<>(map.versions());
      versions.replaceAll((key, all) -> all.stream()
          .filter(version -> present.context().contains(version.update()))
          .toList());
      versions.values().removeIf(List::isEmpty);
      return new OrMap<V>(present, values, versions);
    }

    private Record ofRecord(Record value) throws ReflectiveOperationException {
      List<Object> components = new ArrayList<>();
      for (Object component : Values.partsOf(value)) {
        components.add(of(component));
      }
      Class<?>[] types = Arrays.stream(value.getClass().getRecordComponents())
          .map(RecordComponent::getType)
          .toArray(Class<?>[]::new);
      Constructor<? extends Record> constructor = value.getClass().getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(components.toArray());
    }

    private <K, V> Map<K, V> ofMap(Map<K, V> map) {
      Map<K, V> half = map instanceof SortedMap<K, V> sorted
          ? new TreeMap<>(sorted.comparator())
          : new LinkedHashMap<>();
      ofElements(map.keySet()).forEach(key -> half.put(key, map.get(key)));
      return half;
    }

    private <E> Set<E> ofSet(Set<E> set) {
      Set<E> half = set instanceof SortedSet<E> sorted
          ? new TreeSet<>(sorted.comparator())
          : new LinkedHashSet<>();
      half.addAll(ofElements(set));
      return half;
    }

    private <E> List<E> ofElements(Collection<E> all) {
      int middle = all.size() / 2;
      return (this == FIRST ? all.stream().limit(middle) : all.stream().skip(middle)).toList();
    }
  }
}
