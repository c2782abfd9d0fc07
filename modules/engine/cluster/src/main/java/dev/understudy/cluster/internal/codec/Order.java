package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.protocol.PersistentCollection;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.PriorityBlockingQueue;

/** What the class of a map or a collection says about its order. */
final class Order {
  private Order() {}

  /** False for a map or a set in hash order, and for a view or a copy of one. */
  static boolean isDefined(Object container) {
    if (!(container instanceof Map || container instanceof Set)) {
      return true;
    }
    return !(container instanceof RecordWalk.Unordered)
        && (container instanceof EnumSet
            || container instanceof EnumMap
            || container instanceof PersistentCollection
            || keysOf(container).spliterator().hasCharacteristics(Spliterator.ORDERED));
  }

  /** True if the order is the same in every JVM, unlike that of {@code Set.of} or of hashed enums. */
  static boolean repeats(Object container) {
    return isDefined(container)
        || (container instanceof RecordWalk.Unordered copy && copy.repeats())
        || (container.getClass().getName().startsWith("java.util.Hash")
            && keysOf(container).stream()
                .allMatch(key -> key instanceof String || key instanceof Number));
  }

  /** True for a queue whose head is its least element. */
  static boolean hasPriorities(Object container) {
    return container instanceof PriorityQueue || container instanceof PriorityBlockingQueue;
  }

  /** True if the container sorts itself by a rule that its elements do not carry to another process. */
  static boolean hasOwnRule(Object container) {
    Comparator<?> comparator = comparatorOf(container);
    return hasPriorities(container)
        || (comparator != null && !comparator.equals(Comparator.<String>naturalOrder()));
  }

  /** The comparator of a container that sorts itself, which may be the natural order; or null. */
  static Comparator<?> comparatorOf(Object container) {
    Comparator<?> chosen;
    switch (container) {
      case SortedMap<?, ?> map -> chosen = map.comparator();
      case SortedSet<?> set -> chosen = set.comparator();
      case PriorityQueue<?> queue -> chosen = queue.comparator();
      case PriorityBlockingQueue<?> queue -> chosen = queue.comparator();
      case null, default -> {
        return null;
      }
    }
    return chosen == null ? Comparator.<String>naturalOrder() : chosen;
  }

  /** The keys of a map, or the elements of a collection. */
  static Collection<?> keysOf(Object container) {
    return container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
  }
}
