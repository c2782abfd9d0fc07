package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.codec.Shape.Slot;
import dev.understudy.forms.internal.NotStored;
import java.math.BigDecimal;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a value with its copy, field by field. A record's {@code equals} would not do: it ignores
 * the order of a map, and compares arrays by identity. The class of a collection does not count.
 */
final class Comparison {
  /** The first difference. It never has the content, which may be a secret. */
  record Difference(String field, Kind kind) {
    /** Names the field, and says what to do. */
    String text() {
      return field + " would " + kind.text;
    }
  }

  enum Kind {
    VALUE("become another value. Correct the constructor, accessor or annotation that changes it;"
        + " a constructor runs again for each copy"),
    TYPE("become a value of another type. Declare its exact type, and put only JSON values into a"
        + " JsonObject"),
    ORDER("get another order. Declare it as a Map, a Set or a List, which keep any order"),
    COMPARATOR("lose its comparator or its priorities. Declare it as a Map, a Set or a List, which"
        + " keep any order, or sort it again in the record's constructor");

    private final String text;

    Kind(String text) {
      this.text = text;
    }
  }

  private final Slot slot; // the innermost field; null outside the record
  private final boolean isInJson; // where a number has no class

  private Comparison(Slot slot, boolean isInJson) {
    this.slot = slot;
    this.isInJson = isInJson;
  }

  /** Compares two values of a field, or two records if the field is null. */
  static Optional<Difference> of(Slot field, Object value, Object copy) {
    return Optional.ofNullable(new Comparison(field, false).compare(value, copy));
  }

  /** This method and the following ones return the first difference, or null. */
  @SuppressWarnings("ReferenceEquality") // a copy shares what cannot change
  private Difference compare(Object value, Object copy) {
    if (value == copy) {
      return null;
    } else if (value == null || copy == null) {
      return differs(Kind.VALUE);
    } else if (value instanceof String && copy instanceof String) { // the usual case comes first
      return value.equals(copy) ? null : differs(Kind.VALUE);
    } else if (value instanceof Record) {
      return value.getClass() == copy.getClass() ? compareFields(value, copy) : differs(Kind.TYPE);
    } else if (value instanceof Map<?, ?> map && copy instanceof Map<?, ?> other) {
      return compareContainers(value, copy, map.entrySet(), other.entrySet());
    } else if (value instanceof Collection<?> elements && copy instanceof Collection<?> others) {
      return compareContainers(value, copy, elements, others);
    } else if (value instanceof Object[] array && copy instanceof Object[] other) {
      return compareContainers(value, copy, Arrays.asList(array), Arrays.asList(other));
    } else if (value instanceof Map.Entry<?, ?> entry && copy instanceof Map.Entry<?, ?> other) {
      Difference inKey = compare(entry.getKey(), other.getKey());
      return inKey != null ? inKey : compare(entry.getValue(), other.getValue());
    } else if (value instanceof Optional<?> one && copy instanceof Optional<?> other) {
      return compare(one.orElse(null), other.orElse(null));
    } else if (VertxJson.isOne(value) && VertxJson.isOne(copy)) {
      return new Comparison(slot, true).compare(VertxJson.plain(value), VertxJson.plain(copy));
    }
    return compareOthers(value, copy);
  }

  private Difference compareOthers(Object value, Object copy) {
    if (isInJson && value instanceof Number number && copy instanceof Number other) {
      boolean isSame = Double.isFinite(number.doubleValue() - other.doubleValue())
          && new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
      return isSame ? null : differs(Kind.TYPE);
    } else if (value.getClass() != copy.getClass()) {
      return value.equals(copy) ? null : differs(Kind.TYPE);
    } else if (!Shape.of(value).slots().isEmpty()) {
      return compareFields(value, copy);
    }
    boolean isSame = Objects.deepEquals(value, copy)
        || value.toString().equals(copy.toString()); // a StringBuilder has no equals
    return isSame ? null : differs(Kind.VALUE);
  }

  private Difference compareFields(Object value, Object copy) {
    for (Slot field : Shape.of(value).slots()) {
      Difference found = new Comparison(field, false).compare(field.in(value), field.in(copy));
      if (found != null && !field.field().isAnnotationPresent(NotStored.class)) {
        return found;
      }
    }
    return null;
  }

  private Difference compareContainers(
      Object value, Object copy, Collection<?> elements, Collection<?> others) {
    if (losesComparator(value, copy)) {
      return differs(Kind.COMPARATOR);
    } else if (elements.size() != others.size()) {
      return differs(Kind.VALUE);
    }
    boolean isMap = value instanceof Map;
    boolean isList = !isMap && !(value instanceof Set);
    Iterator<?> next = others.iterator();
    for (Object element : elements) {
      Object other = next.next();
      Difference found = isMap ? compare(keyOf(element), keyOf(other)) : compare(element, other);
      if (found != null && !isList) {
        found = compareInAnyOrder(elements, others);
        return found == null && Order.isDefined(value) ? differs(Kind.ORDER) : found;
      } else if (found == null && isMap) {
        found = compare(element, other);
      }
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** A map or a set that comes back as a plain one is in order, and promises no more than that. */
  private static boolean losesComparator(Object value, Object copy) {
    Comparator<?> natural = Comparator.<String>naturalOrder();
    return (Order.hasPriorities(value) && !Order.hasPriorities(copy))
        || (natural.equals(Order.comparatorOf(copy))
            && Order.comparatorOf(value) != null
            && !natural.equals(Order.comparatorOf(value)));
  }

  private Difference compareInAnyOrder(Collection<?> elements, Collection<?> others) {
    Map<String, Deque<Object[]>> byText = new LinkedHashMap<>();
    for (Object other : others) {
      Object kept = other instanceof Map.Entry<?, ?> entry ? new SimpleEntry<>(entry) : other;
      byText
          .computeIfAbsent(RepeatableOrder.textOf(keyOf(other)), text -> new ArrayDeque<>(1))
          .add(new Object[] {kept}); // it may be null
    }
    for (Object element : elements) {
      Deque<Object[]> alike = byText.get(RepeatableOrder.textOf(keyOf(element)));
      Difference found = alike == null || alike.isEmpty()
          ? differs(Kind.VALUE)
          : compare(element, alike.remove()[0]);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static Object keyOf(Object element) {
    return element instanceof Map.Entry<?, ?> entry ? entry.getKey() : element;
  }

  private Difference differs(Kind kind) {
    return new Difference(slot == null ? "it" : slot.name(), kind);
  }
}
