package dev.understudy.cluster;

import dev.understudy.cluster.internal.Persistent;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongBiFunction;

/**
 * Estimates the bytes of heap that a traced value holds. It looks at every element, as the trace's
 * hash does. A part that several values share counts for each of them.
 */
final class Footprint {
  private static final int OBJECT_BYTES = 16;
  private static final int FIELD_BYTES = 8;
  private static final int MAP_ENTRY_BYTES = 40;

  @SuppressWarnings("UnnecessaryLambda") // a shared part remembers its sum for this very object
  private static final ToLongBiFunction<Object, Object> OF_ENTRY =
      (key, value) -> MAP_ENTRY_BYTES + of(key) + of(value);

  private static final ClassValue<List<Shape.Slot>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Shape.Slot> computeValue(Class<?> type) {
      List<Shape.Slot> slots = new ArrayList<>();
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          slots.add(new Shape.Slot(field, false));
        }
      }
      return List.copyOf(slots);
    }
  };

  private Footprint() {}

  static long of(Object value) {
    return value == null || value instanceof Enum ? 0 : OBJECT_BYTES + contents(value);
  }

  private static long contents(Object value) {
    if (value instanceof String text) {
      return text.length();
    } else if (value instanceof Record) {
      return ofFields(value);
    } else if (value instanceof Persistent shared) {
      return shared.sum(OF_ENTRY);
    } else if (value instanceof Collection<?> elements) {
      return ofAll(elements.toArray());
    } else if (value instanceof Map<?, ?> map) {
      return (long) MAP_ENTRY_BYTES * map.size() + of(map.keySet()) + of(map.values());
    } else if (value instanceof Optional<?> optional) {
      return of(optional.orElse(null));
    } else if (value instanceof Object[] elements) {
      return ofAll(elements);
    } else if (value.getClass().isArray()) {
      return (long) Array.getLength(value) * (value instanceof byte[] ? 1 : FIELD_BYTES);
    }
    return Math.max(String.valueOf(value).length(), ofFields(value));
  }

  private static long ofAll(Object[] elements) {
    long bytes = 0;
    for (Object element : elements) {
      bytes += FIELD_BYTES + of(element);
    }
    return bytes;
  }

  /** An object that is no record may refer to anything, even to itself: only its data counts. */
  private static long ofFields(Object owner) {
    long bytes = 0;
    for (Shape.Slot slot : FIELDS.get(owner.getClass())) {
      Class<?> type = slot.field().getType();
      boolean isData =
          type == String.class || (type.isArray() && type.componentType().isPrimitive());
      boolean isFollowed = isData || (owner instanceof Record && !type.isPrimitive());
      bytes += FIELD_BYTES + (isFollowed ? of(slot.in(owner)) : 0);
    }
    return bytes;
  }
}
