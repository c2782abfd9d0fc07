package dev.understudy.crdt;

import dev.understudy.cluster.protocol.PersistentCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/**
 * A {@link Table} whose values belong to dots. The delta of a removal names only dots, so this keeps
 * an index from dots to keys. Without it, each delta would have to visit every key.
 */
final class DottedTable<V> extends AbstractMap<String, V> implements PersistentCollection {
  /** The index pays only for a change of less than one in so many keys. */
  private static final int KEYS_PER_CHANGE = 8;

  private final Table<String, V> table;
  private final Function<V, Collection<Dot>> dotsOf;

  // Null until it is needed. A dot has several keys if a replica has reused its numbers.
  private volatile Table<Dot, Set<String>> index;

  private DottedTable(
      Table<String, V> table, Function<V, Collection<Dot>> dotsOf, Table<Dot, Set<String>> index) {
    this.table = table;
    this.dotsOf = dotsOf;
    this.index = index;
  }

  /** Returns the same map as such a table. */
  static <V> Map<String, V> of(Map<String, V> map, Function<V, Collection<Dot>> dotsOf) {
    return map instanceof DottedTable ? map : new DottedTable<>(Table.of(map), dotsOf, null);
  }

  /**
   * Merges two maps that {@link #of} has returned.
   *
   * @param seenRight the context of the right map. A key that only the left map has must stay as it
   *     is, unless one of its dots is in this context
   * @param absent stands for the value of a key that only one of the maps has
   * @param merge returns the merged value of a key; null if the key is to be left out
   */
  static <V> Map<String, V> merge(
      Map<String, V> left,
      Map<String, V> right,
      DotContext seenRight,
      V absent,
      BinaryOperator<V> merge) {
    DottedTable<V> here = (DottedTable<V>) left;
    Map<String, V> there = ((DottedTable<V>) right).table;
    List<Dot> seen = dotsUpTo(here.size() / KEYS_PER_CHANGE, seenRight);
    if (seen != null) {
      there = Table.union(there, here.keysOf(seen, absent), (value, none) -> value);
    }
    List<String> changed = new ArrayList<>();
    Table<String, V> merged = here.table.mergeWith(there, seen == null, (key, mine, theirs) -> {
      V value = merge.apply(mine == null ? absent : mine, theirs == null ? absent : theirs);
      if (value == null ? mine != null : !value.equals(mine)) {
        changed.add(key);
      }
      return value;
    });
    return changed.isEmpty() ? here : here.changedTo(merged, changed);
  }

  /**
   * The keys at which two maps from {@link #of} differ. It takes no time for the parts that they
   * share, so little for two versions of one map.
   */
  static <V> List<String> changedKeys(Map<String, V> before, Map<String, V> after) {
    List<String> changed = new ArrayList<>();
    Table<String, V> later = ((DottedTable<V>) after).table;
    var _ = ((DottedTable<V>) before).table.mergeWith(later, true, (key, old, now) -> {
      if (old == null || !old.equals(now)) {
        changed.add(key);
      }
      return old;
    });
    return changed;
  }

  /** Returns all dots of a context; null if there are more than so many. */
  private static List<Dot> dotsUpTo(int limit, DotContext context) {
    long room = (long) limit - context.detached().size();
    for (long last : context.vector().values()) {
      room -= Math.min(last, limit + 1L);
    }
    if (room < 0 || limit == 0) {
      return null;
    }
    List<Dot> dots = new ArrayList<>(context.detached());
    context.vector().forEach((replica, last) -> {
      for (long number = 1; number <= last; number++) {
        dots.add(new Dot(replica, number));
      }
    });
    return dots;
  }

  /** Returns the keys that have one of these dots, each with the given value. */
  private Map<String, V> keysOf(List<Dot> dots, V value) {
    if (index == null) {
      Map<Dot, Set<String>> all = new TreeMap<>();
      table.forEach((key, each) -> dotsOf
          .apply(each)
          .forEach(dot -> all.merge(dot, Collections.singleton(key), Table::union)));
      index = Table.of(all);
    }
    Map<String, V> keys = new TreeMap<>();
    for (Dot dot : dots) {
      index.getOrDefault(dot, Collections.emptySet()).forEach(key -> keys.put(key, value));
    }
    return keys;
  }

  private DottedTable<V> changedTo(Table<String, V> merged, List<String> changed) {
    Table<Dot, Set<String>> updated = index;
    if (updated == null || changed.size() > size() / KEYS_PER_CHANGE) {
      return new DottedTable<>(merged, dotsOf, null);
    }
    for (String key : changed) {
      updated = updated.mergeWith(entriesOf(key, table), false, (dot, keys, own) -> {
        return keys.size() == 1 ? null : Table.without(keys, key);
      });
      updated = Table.of(Table.union(updated, entriesOf(key, merged), Table::union));
    }
    return new DottedTable<>(merged, dotsOf, updated);
  }

  /** The part of an index that belongs to one key. */
  private Map<Dot, Set<String>> entriesOf(String key, Table<String, V> values) {
    Map<Dot, Set<String>> entries = new TreeMap<>();
    if (values.containsKey(key)) {
      dotsOf.apply(values.get(key)).forEach(dot -> entries.put(dot, Collections.singleton(key)));
    }
    return entries;
  }

  @Override
  public V get(Object key) {
    return table.get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return table.containsKey(key);
  }

  @Override
  public int size() {
    return table.size();
  }

  @Override
  public long sum(ToLongBiFunction<Object, Object> term) {
    return table.sum(term);
  }

  @Override
  public Set<String> keySet() {
    return table.keySet();
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    return table.entrySet();
  }

  @Override
  public boolean equals(Object other) {
    return table.equals(other instanceof DottedTable<?> dotted ? dotted.table : other);
  }

  @Override
  public int hashCode() {
    return table.hashCode();
  }
}
