package dev.understudy.crdt.suite;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes that have reached a replica, from which the suite calculates the expected value.
 * Every addition has a unique number, so additions cannot be confused.
 *
 * @param added the added elements, by number
 * @param removed the numbers of additions that a replica has removed after it had seen them
 */
record Known<E>(SortedMap<Integer, E> added, SortedSet<Integer> removed) {
  static <E> Known<E> nothing() {
    return new Known<>(new TreeMap<>(), new TreeSet<>());
  }

  Known<E> add(int number, E element) {
    Known<E> changed = merge(nothing());
    changed.added.put(number, element);
    return changed;
  }

  Known<E> remove(E element) {
    Known<E> changed = merge(nothing());
    added.forEach((number, other) -> {
      if (other.equals(element)) {
        changed.removed.add(number);
      }
    });
    return changed;
  }

  Known<E> merge(Known<E> other) {
    Known<E> merged = new Known<>(new TreeMap<>(added), new TreeSet<>(removed));
    merged.added.putAll(other.added);
    merged.removed.addAll(other.removed);
    return merged;
  }

  /** The elements that were added and not removed. */
  List<E> left() {
    return added.entrySet().stream()
        .filter(addition -> !removed.contains(addition.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }
}
