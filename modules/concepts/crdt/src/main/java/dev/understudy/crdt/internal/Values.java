package dev.understudy.crdt.internal;

import dev.understudy.cluster.protocol.PersistentCollection;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares, weighs and prints a user's values, also those with arrays. */
public final class Values {
  private static final int LETTERS_PER_PART = 64;

  @SuppressWarnings("UnnecessaryLambda") // a shared part remembers its sum for this very object
  private static final ToLongBiFunction<Object, Object> OF_ENTRY =
      (key, value) -> weight(key) + weight(value);

  private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Field> computeValue(Class<?> type) {
      return Arrays.stream(type.getDeclaredFields())
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
          .toList();
    }
  };

  private Values() {}

  /** True only if the contents certainly differ. Objects that have no {@code equals} never do. */
  public static boolean differ(Object one, Object other) {
    if (Objects.equals(one, other)) {
      return false;
    } else if (one == null || other == null) {
      return true;
    } else if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> otherMap) {
      return differ(map.keySet(), otherMap.keySet())
          || map.keySet().stream()
              .anyMatch(
                  key -> otherMap.containsKey(key) && differ(map.get(key), otherMap.get(key)));
    } else if (one instanceof Set<?> set && other instanceof Set<?> otherSet) {
      return hasMore(set, otherSet) || hasMore(otherSet, set);
    } else if (one instanceof Record && one.getClass() != other.getClass()) {
      return true;
    } else if (!(one instanceof Record || one instanceof List || one instanceof Optional)
        && !one.getClass().isArray()) {
      return hasEquals(one);
    }
    List<?> parts = partsOf(one);
    List<?> otherParts = partsOf(other);
    return parts.size() != otherParts.size()
        || IntStream.range(0, parts.size()).anyMatch(i -> differ(parts.get(i), otherParts.get(i)));
  }

  private static boolean hasMore(Set<?> set, Set<?> other) {
    return set.stream().anyMatch(element -> !other.contains(element) && hasEquals(element));
  }

  /** False if the value or a part of it is equal only to itself. */
  private static boolean hasEquals(Object value) {
    try {
      return value == null
          || (value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class
              && partsOf(value).stream().allMatch(Values::hasEquals));
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(value.getClass() + " has no equals", impossible);
    }
  }

  /** The number of parts in a value, however deep. */
  public static long weight(Object value) {
    if (value instanceof PersistentCollection shared) {
      return 1 + shared.sum(OF_ENTRY);
    }
    long weight = 1L + (value instanceof String text ? text.length() / LETTERS_PER_PART : 0);
    for (Object part : partsOf(value)) {
      weight += weight(part);
    }
    return weight;
  }

  /** Like {@code toString}, but in one line, and with the contents of arrays. */
  public static String text(Object value) {
    String text = String.valueOf(value).replace('\n', ' ');
    boolean isArray = value != null && value.getClass().isArray();
    if (!isArray && (!text.contains("@") || partsOf(value).isEmpty())) {
      return text;
    }
    return (value instanceof Record ? value.getClass().getSimpleName() : "")
        + partsOf(value).stream().map(Values::text).collect(Collectors.joining(", ", "[", "]"));
  }

  public static List<?> partsOf(Object value) {
    return switch (value) {
      case null -> List.of();
      case Record _ ->
        FIELDS.get(value.getClass()).stream().map(field -> read(field, value)).toList();
      case Collection<?> elements -> new ArrayList<>(elements);
      case Map<?, ?> map -> new ArrayList<>(map.entrySet());
      case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
      case Optional<?> optional -> optional.stream().toList();
      default -> value.getClass().isArray() ? elementsOf(value) : List.of();
    };
  }

  private static List<?> elementsOf(Object array) {
    return IntStream.range(0, Array.getLength(array))
        .mapToObj(i -> Array.get(array, i))
        .toList();
  }

  private static Object read(Field field, Object record) {
    try {
      return field.get(record);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("cannot read " + field, impossible);
    }
  }
}
