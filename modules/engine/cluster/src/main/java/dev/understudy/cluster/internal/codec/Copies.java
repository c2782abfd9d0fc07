package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.codec.Shape.Slot;
import java.lang.reflect.Constructor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the copy of one part of a record for {@link RecordWalk}, or says why there can be none. */
final class Copies {
  /** Generic like any container, or Jackson would forget the declared types of its content. */
  private static final class UnorderedMap<K, V> extends LinkedHashMap<K, V>
      implements RecordWalk.Unordered {
    private static final long serialVersionUID = 1;
    private final boolean repeats;

    UnorderedMap(Object original) {
      repeats = Order.repeats(original);
    }

    @Override
    public boolean repeats() {
      return repeats;
    }
  }

  private static final class UnorderedSet<E> extends LinkedHashSet<E>
      implements RecordWalk.Unordered {
    private static final long serialVersionUID = 1;
    private final boolean repeats;

    UnorderedSet(Object original) {
      repeats = Order.repeats(original);
    }

    @Override
    public boolean repeats() {
      return repeats;
    }
  }

  private static final Pattern USUAL = Pattern.compile(
      "java\\.util\\.((Array|Linked)List|ArrayDeque|(Hash|LinkedHash|Tree)(Map|Set)|\\w+\\$.*)");
  private static final ClassValue<Boolean> IS_SPECIAL = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return !USUAL.matcher(type.getName()).matches()
          && !type.isAnonymousClass()
          && Stream.of(type.getDeclaredConstructors())
              .anyMatch(one -> one.getParameterCount() == 0);
    }
  };

  private Copies() {}

  /** A map with the order and the interfaces of the original. */
  @SuppressWarnings("unchecked") // it is empty
  static Object ofMap(Object original, Object[] keys, Object[] values) {
    Map<Object, Object> copy = (Map<Object, Object>) emptyLike(original);
    for (int i = 0; i < keys.length; i++) {
      copy.put(keys[i], values[i]);
    }
    return copy;
  }

  /** A collection with the order and the interfaces of the original. */
  @SuppressWarnings("unchecked") // it is empty
  static Object ofCollection(Object original, Object[] elements) {
    Collection<Object> copy = (Collection<Object>) emptyLike(original);
    Collections.addAll(copy, elements);
    return copy;
  }

  /** A record like this one, with copies of its values. */
  static Object ofRecord(Object record, Object[] values) {
    Shape shape = Shape.of(record);
    String name = record.getClass().getSimpleName();
    Object copy;
    try {
      copy = shape.constructor().newInstance(values);
    } catch (ReflectiveOperationException | IllegalArgumentException refused) {
      throw new IllegalArgumentException(
          name + " has parts that can change, and its constructor refuses copies of them: "
              + (refused.getCause() == null ? refused : refused.getCause())
              + ". Declare them as a List, a Set or a Map, or pass immutable ones",
          refused);
    }
    for (int i = 0; i < values.length; i++) {
      Slot slot = shape.slots().get(i);
      Comparison.of(slot, values[i], slot.in(copy)).ifPresent(difference -> {
        throw new ChangedRecordException(name + " cannot be copied", difference.text());
      });
    }
    return copy;
  }

  /** Copies any other object that can change as another process would get it. */
  static Object throughJson(Object value, Slot slot) {
    RecordSerializer codec = RecordSerializer.REPEATABLE;
    IllegalArgumentException cause = null;
    try {
      Object copy = codec.decode(codec.encode(value), value.getClass());
      if (Comparison.of(slot, value, copy).isEmpty()) {
        return copy;
      }
    } catch (IllegalArgumentException unfit) {
      cause = unfit;
    }
    throw new IllegalArgumentException(
        "the " + value.getClass().getSimpleName() + " in " + slot.name()
            + " can change, and cannot be copied. Use a record with its values",
        cause);
  }

  @SuppressWarnings("unchecked") // a comparator gets the same elements as before
  private static Object emptyLike(Object original) {
    Optional<Object> ofSameClass = emptyOfSameClass(original);
    if (ofSameClass.isPresent()) {
      return ofSameClass.get();
    } else if (original instanceof EnumMap<?, ?> map) {
      EnumMap<?, ?> empty = map.clone();
      empty.clear();
      return empty;
    } else if (original instanceof EnumSet<?> set) {
      EnumSet<?> empty = set.clone();
      empty.clear();
      return empty;
    } else if (original instanceof SortedMap<?, ?> map) {
      return new TreeMap<>((Comparator<Object>) map.comparator());
    } else if (original instanceof SortedSet<?> set) {
      return new TreeSet<>((Comparator<Object>) set.comparator());
    } else if (Order.hasPriorities(original)) {
      return new PriorityQueue<>((Comparator<Object>) Order.comparatorOf(original));
    } else if (original instanceof Map) {
      return Order.isDefined(original) ? new LinkedHashMap<>() : new UnorderedMap<>(original);
    } else if (original instanceof Set) {
      return Order.isDefined(original) ? new LinkedHashSet<>() : new UnorderedSet<>(original);
    } else if (original instanceof Queue) {
      return original instanceof ArrayDeque ? new ArrayDeque<>() : new LinkedList<>();
    }
    return new ArrayList<>();
  }

  /** For a class that a field may be declared with, and for which no usual one can stand in. */
  private static Optional<Object> emptyOfSameClass(Object original) {
    if (!IS_SPECIAL.get(original.getClass())) {
      return Optional.empty();
    }
    Comparator<?> comparator = Order.comparatorOf(original);
    try {
      boolean isNatural =
          comparator == null || comparator.equals(Comparator.<String>naturalOrder());
      Constructor<?> constructor = isNatural
          ? original.getClass().getDeclaredConstructor()
          : original.getClass().getDeclaredConstructor(Comparator.class);
      constructor.trySetAccessible();
      Object empty = isNatural ? constructor.newInstance() : constructor.newInstance(comparator);
      Order.keysOf(empty).clear();
      return Optional.of(empty);
    } catch (ReflectiveOperationException | UnsupportedOperationException hasNone) {
      return Optional.empty();
    }
  }
}
