package dev.understudy.crdt;

import dev.understudy.cluster.protocol.PersistentCollection;
import dev.understudy.crdt.internal.Tree;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/**
 * An immutable map, sorted by key, in a {@link Tree}. Merging a delta takes logarithmic time, and the
 * result shares the rest with the old map, so a trace can keep every version. Only the cost depends
 * on this class: any map and any set would do.
 */
final class Table<K extends Comparable<? super K>, V> extends AbstractMap<K, V>
    implements PersistentCollection {
  private final Tree<K, V> root;

  private Table(Tree<K, V> root) {
    this.root = root;
  }

  /** Returns the same map as a table. */
  static <K extends Comparable<? super K>, V> Table<K, V> of(Map<K, V> map) {
    return map instanceof Table<K, V> table ? table : sorted(new ArrayList<>(map.entrySet()));
  }

  /** Returns the same set as the keys of a table. */
  static <E extends Comparable<? super E>> Set<E> of(Set<E> set) {
    return set instanceof Table<?, ?>.Keys ? set : tableOf(set).keySet();
  }

  @SuppressWarnings("unchecked") // the keys are those of the set
  private static <E extends Comparable<? super E>> Table<E, Object> tableOf(Set<E> set) {
    if (set instanceof Table<?, ?>.Keys keys) {
      return (Table<E, Object>) keys.table();
    }
    List<Entry<E, Object>> entries = new ArrayList<>(set.size());
    set.forEach(element -> entries.add(new SimpleEntry<>(element, true)));
    return sorted(entries);
  }

  private static <K extends Comparable<? super K>, V> Table<K, V> sorted(
      List<Entry<K, V>> entries) {
    entries.sort(Entry.comparingByKey());
    return new Table<>(Tree.of(entries));
  }

  /** Returns all elements of both sets. */
  static <E extends Comparable<? super E>> Set<E> union(Set<E> left, Set<E> right) {
    return union(tableOf(left), tableOf(right), (here, there) -> here).keySet();
  }

  /** Returns all entries of both maps; the values of a common key are merged. */
  static <K extends Comparable<? super K>, V> Map<K, V> union(
      Map<K, V> left, Map<K, V> right, BinaryOperator<V> merge) {
    return of(left)
        .mergeWith(
            right, false, (key, here, there) -> here == null ? there : merge.apply(here, there));
  }

  /** Returns the set without this element. */
  static <E extends Comparable<? super E>> Set<E> without(Set<E> set, E element) {
    return tableOf(set)
        .mergeWith(Collections.singletonMap(element, true), false, (key, here, there) -> null)
        .keySet();
  }

  /** Returns the first element after this one, or null. All elements are after null. */
  static <E extends Comparable<? super E>> E after(Set<E> set, E element) {
    Tree<E, Object> next = Tree.after(tableOf(set).root, element);
    return next == null ? null : next.getKey();
  }

  /** See {@link Tree#merge}. Returns this table if nothing changes. */
  @SuppressWarnings("ReferenceEquality") // an unchanged tree is the same object
  Table<K, V> mergeWith(Map<K, V> other, boolean visitsAll, Tree.Rule<K, V> rule) {
    Tree<K, V> merged = Tree.merge(root, of(other).root, visitsAll, rule);
    return merged == root ? this : new Table<>(merged);
  }

  @SuppressWarnings("unchecked") // as in a TreeMap, a key of another type is refused
  @Override
  public V get(Object key) {
    Tree<K, V> node = Tree.find(root, (K) key);
    return node == null ? null : node.getValue();
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return Tree.size(root);
  }

  @Override
  public long sum(ToLongBiFunction<Object, Object> term) {
    return Tree.sum(root, term);
  }

  @Override
  public Set<K> keySet() {
    return new Keys();
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<K, V>> iterator() {
        return iterate(node -> node);
      }

      @Override
      public int size() {
        return Table.this.size();
      }
    };
  }

  private <E> Iterator<E> iterate(Function<Tree<K, V>, E> element) {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < size();
      }

      @Override
      public E next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return element.apply(root.at(next++));
      }
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Table<?, ?> table
        ? Tree.areEqual(root, table.root, true)
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }

  private final class Keys extends AbstractSet<K> implements PersistentCollection {
    Table<K, V> table() {
      return Table.this;
    }

    @Override
    public Iterator<K> iterator() {
      return iterate(Tree::getKey);
    }

    @Override
    public int size() {
      return Table.this.size();
    }

    @Override
    public long sum(ToLongBiFunction<Object, Object> term) {
      return Tree.sum(root, term);
    }

    @Override
    public boolean contains(Object key) {
      return containsKey(key);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Table<?, ?>.Keys set
          ? Tree.areEqual(root, set.table().root, false)
          : super.equals(other);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }
}
