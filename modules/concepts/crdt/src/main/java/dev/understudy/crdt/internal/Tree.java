package dev.understudy.crdt.internal;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;

/**
 * An immutable AVL tree; null is the empty one. A change copies only the path to its key, and shares
 * all other nodes with the old tree. A node is also the entry of its key.
 */
public final class Tree<K extends Comparable<? super K>, V> implements Map.Entry<K, V> {
  /** Gives the merged value of a key, or null to leave it out. A side without the key is null. */
  public interface Rule<K, V> {
    V merge(K key, V here, V there);
  }

  /** The nodes before a key, its value or null, and the nodes after it. They are not balanced. */
  private record Split<K extends Comparable<? super K>, V>(
      Tree<K, V> before, V value, Tree<K, V> after) {}

  /** What {@link #sum} has found for one term, and for the others. */
  private record Sum(Object term, long total, Sum next) {}

  private final Tree<K, V> left;
  private final K key;
  private final V value;
  private final Tree<K, V> right;
  private final int size;
  private final int height;
  private Sum sums; // a thread that misses one only computes it again

  private Tree(Tree<K, V> left, K key, V value, Tree<K, V> right) {
    this.left = left;
    this.key = key;
    this.value = value;
    this.right = right;
    size = size(left) + 1 + size(right);
    height = 1 + Math.max(height(left), height(right));
  }

  /** Returns the tree of entries that are sorted by key. */
  public static <K extends Comparable<? super K>, V> Tree<K, V> of(List<Map.Entry<K, V>> entries) {
    if (entries.isEmpty()) {
      return null;
    }
    int middle = entries.size() / 2;
    return new Tree<>(
        of(entries.subList(0, middle)),
        entries.get(middle).getKey(),
        entries.get(middle).getValue(),
        of(entries.subList(middle + 1, entries.size())));
  }

  public static int size(Tree<?, ?> tree) {
    return tree == null ? 0 : tree.size;
  }

  public static int height(Tree<?, ?> tree) {
    return tree == null ? 0 : tree.height;
  }

  /** Adds up a term for each entry. Each node remembers its sum, so only new ones take time. */
  public static long sum(Tree<?, ?> tree, ToLongBiFunction<Object, Object> term) {
    if (tree == null) {
      return 0;
    }
    for (Sum known = tree.sums; known != null; known = known.next()) {
      if (known.term().equals(term)) {
        return known.total();
      }
    }
    long total =
        sum(tree.left, term) + term.applyAsLong(tree.key, tree.value) + sum(tree.right, term);
    tree.sums = new Sum(term, total, tree.sums);
    return total;
  }

  /** Returns the node with this key, or null. */
  public static <K extends Comparable<? super K>, V> Tree<K, V> find(Tree<K, V> tree, K key) {
    Tree<K, V> node = tree;
    while (node != null) {
      int order = key.compareTo(node.key);
      if (order == 0) {
        break;
      }
      node = order < 0 ? node.left : node.right;
    }
    return node;
  }

  /** Returns the first node after this key, or null. All nodes are after the key null. */
  public static <K extends Comparable<? super K>, V> Tree<K, V> after(Tree<K, V> tree, K key) {
    if (tree == null) {
      return null;
    } else if (key != null && tree.key.compareTo(key) <= 0) {
      return after(tree.right, key);
    }
    Tree<K, V> earlier = after(tree.left, key);
    return earlier == null ? tree : earlier;
  }

  /**
   * Merges two trees (Blelloch et al., "Just Join for Parallel Ordered Sets", 2016). The result
   * shares with {@code here} all that has not changed. Nodes that both trees share are skipped, so
   * the rule must be idempotent.
   *
   * @param visitsAll false if a key that only {@code here} has stays as it is. Then a small {@code
   *     there} takes logarithmic time
   */
  @SuppressWarnings("ReferenceEquality") // a shared node needs no comparison
  public static <K extends Comparable<? super K>, V> Tree<K, V> merge(
      Tree<K, V> here, Tree<K, V> there, boolean visitsAll, Rule<K, V> rule) {
    if (here == there || (there == null && !visitsAll)) {
      return here;
    } else if (here == null) {
      return join(
          merge(null, there.left, visitsAll, rule),
          there.key,
          rule.merge(there.key, null, there.value),
          merge(null, there.right, visitsAll, rule));
    } else if (there == null) {
      return here.merge(null, null, null, visitsAll, rule);
    } else if (here.key.equals(there.key)) {
      return here.merge(there.left, there.value, there.right, visitsAll, rule);
    }
    Split<K, V> split = split(there, here.key);
    return here.merge(split.before(), split.value(), split.after(), visitsAll, rule);
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged part is the same object
  private Tree<K, V> merge(
      Tree<K, V> before, V there, Tree<K, V> after, boolean visitsAll, Rule<K, V> rule) {
    Tree<K, V> newLeft = merge(left, before, visitsAll, rule);
    V merged = there == null && !visitsAll ? value : rule.merge(key, value, there);
    Tree<K, V> newRight = merge(right, after, visitsAll, rule);
    boolean isSame = merged == value || value.equals(merged);
    return isSame && newLeft == left && newRight == right
        ? this
        : join(newLeft, key, isSame ? value : merged, newRight);
  }

  /** True if both trees have the same keys and, if that is asked for, the same values. */
  @SuppressWarnings("ReferenceEquality") // a shared node needs no comparison
  public static boolean areEqual(Tree<?, ?> one, Tree<?, ?> other, boolean withValues) {
    if (one == other || size(one) != size(other)) {
      return one == other;
    } else if (one.key.equals(other.key)) {
      return (!withValues || one.value.equals(other.value))
          && areEqual(one.left, other.left, withValues)
          && areEqual(one.right, other.right, withValues);
    }
    for (int i = 0; i < one.size; i++) {
      Tree<?, ?> mine = one.at(i);
      Tree<?, ?> theirs = other.at(i);
      if (!mine.key.equals(theirs.key) || (withValues && !mine.value.equals(theirs.value))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the node that has so many nodes before it. */
  public Tree<K, V> at(int index) {
    Tree<K, V> node = this;
    for (int rest = index - size(left); rest != 0; ) {
      node = rest < 0 ? node.left : node.right;
      rest += rest < 0 ? 1 + size(node.right) : -1 - size(node.left);
    }
    return node;
  }

  private static <K extends Comparable<? super K>, V> Split<K, V> split(Tree<K, V> tree, K key) {
    if (tree == null) {
      return new Split<>(null, null, null);
    }
    int order = key.compareTo(tree.key);
    if (order == 0) {
      return new Split<>(tree.left, tree.value, tree.right);
    }
    Split<K, V> part = split(order < 0 ? tree.left : tree.right, key);
    return order < 0
        ? new Split<>(part.before(), part.value(), tree.with(part.after(), tree.right))
        : new Split<>(tree.with(tree.left, part.before()), part.value(), part.after());
  }

  /** Returns a balanced tree of both, with the key between them unless its value is null. */
  private static <K extends Comparable<? super K>, V> Tree<K, V> join(
      Tree<K, V> left, K key, V value, Tree<K, V> right) {
    if (value == null) {
      Tree<K, V> first = after(right, null);
      return first == null ? left : join(left, first.key, first.value, right.withoutFirst());
    } else if (height(left) > height(right) + 1) {
      return left.with(left.left, join(left.right, key, value, right)).balanced();
    } else if (height(right) > height(left) + 1) {
      return right.with(join(left, key, value, right.left), right.right).balanced();
    }
    return new Tree<>(left, key, value, right);
  }

  private Tree<K, V> withoutFirst() {
    return left == null ? right : with(left.withoutFirst(), right).balanced();
  }

  private Tree<K, V> balanced() {
    if (height(left) > height(right) + 1) {
      Tree<K, V> top = height(left.right) > height(left.left) ? left.rotatedLeft() : left;
      return with(top, right).rotatedRight();
    } else if (height(right) > height(left) + 1) {
      Tree<K, V> top = height(right.left) > height(right.right) ? right.rotatedRight() : right;
      return with(left, top).rotatedLeft();
    }
    return this;
  }

  private Tree<K, V> rotatedLeft() {
    return right.with(with(left, right.left), right.right);
  }

  private Tree<K, V> rotatedRight() {
    return left.with(left.left, with(left.right, right));
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged part is the same object
  private Tree<K, V> with(Tree<K, V> newLeft, Tree<K, V> newRight) {
    return newLeft == left && newRight == right ? this : new Tree<>(newLeft, key, value, newRight);
  }

  @Override
  public K getKey() {
    return key;
  }

  @Override
  public V getValue() {
    return value;
  }

  @Override
  public V setValue(V ignored) {
    throw new UnsupportedOperationException("a CRDT is immutable: merge a delta into it");
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Map.Entry<?, ?> entry
        && key.equals(entry.getKey())
        && value.equals(entry.getValue());
  }

  @Override
  public int hashCode() {
    return key.hashCode() ^ value.hashCode();
  }

  @Override
  public String toString() {
    return key + "=" + value;
  }
}
