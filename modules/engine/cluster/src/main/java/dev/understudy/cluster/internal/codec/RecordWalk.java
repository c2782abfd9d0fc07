package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.codec.Shape.Slot;
import dev.understudy.cluster.protocol.ImmutableRecord;
import dev.understudy.cluster.protocol.PersistentCollection;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.AbstractMap.SimpleEntry;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A walk through a record. It copies the parts that can change, as a network or a disk would, and
 * estimates the size. A record without such parts is not copied. One whose copy would differ is refused
 * with an {@link IllegalArgumentException}.
 */
public final class RecordWalk {
  /** The copy of a map or a set without an order. It is linked only so that runs repeat. */
  interface Unordered {
    /** The original's {@link Order#repeats}. */
    boolean repeats();
  }

  static final int MAX_DEPTH = 200; // as in JSON
  private static final int WEIGHED_ELEMENTS = 8; // of a collection that cannot change
  private static final int ELEMENT_BYTES = 8;
  private static final int LONG_TEXT = 400; // characters

  private long partBytes; // the size of the copied parts, without what their elements hold
  private long textBytes; // the size of the rest, roughly, if it is weighing
  private boolean isWeighing; // looks also into what cannot change
  private boolean isThawing; // copies also the collections that cannot change
  private boolean hasMetComparator;
  private Object lastLongText; // it takes no more memory if it comes again

  /** The record itself if nothing in it can change, otherwise a copy. */
  public static Object copyOf(Object record) {
    boolean canChange = record instanceof Record && !Shape.of(record).isFrozen();
    return canChange ? new RecordWalk().through(record) : record;
  }

  /** True if the record's type allows nothing in it to change. */
  public static boolean isFrozen(Object record) {
    return Shape.of(record).isFrozen();
  }

  /** A copy whose collections can all be changed, as in a record that was read from a disk. */
  public static Object changeableCopyOf(Object record) {
    RecordWalk walk = new RecordWalk();
    walk.isThawing = true;
    try {
      return walk.through(record);
    } catch (IllegalArgumentException hasNoSuchCopy) {
      return copyOf(record);
    }
  }

  /** The {@link #copyOf} each record of a list. */
  public static List<Object> copiesOf(List<?> records) {
    return records.stream().map(RecordWalk::copyOf).toList();
  }

  public Object through(Object record) {
    return visit(record, null, 0);
  }

  /** Sets whether {@link #bytes} includes what cannot change, which takes a longer walk. */
  public void setWeighing(boolean isWeighing) {
    this.isWeighing = isWeighing;
  }

  public long bytes() {
    return partBytes + textBytes;
  }

  /** True if the record has a comparator or priorities, which the copy keeps and JSON does not. */
  public boolean hasMetComparator() {
    return hasMetComparator;
  }

  /** Prepares for the next record. */
  public void clear() {
    hasMetComparator = false;
    partBytes = 0;
    textBytes = 0;
  }

  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private Object visit(Object value, Slot slot, int depth) {
    if (value instanceof String text) {
      textBytes += value == lastLongText ? 0 : text.length();
      lastLongText = text.length() > LONG_TEXT ? value : lastLongText;
      return value;
    } else if (value == null || depth > MAX_DEPTH) {
      return value;
    } else if (value instanceof PersistentCollection shared) {
      textBytes += (long) ELEMENT_BYTES * shared.size();
      return value;
    }
    Shape shape = Shape.of(value);
    if (shape.isFrozen() && !isWeighing) {
      return value;
    } else if (value instanceof ImmutableRecord) {
      return value;
    } else if (value instanceof Record) {
      return visitRecord(value, shape, depth + 1);
    } else if (shape.isFixed() && slot.holdsFrozen() && !isThawing) {
      if (isWeighing) {
        weigh(
            value instanceof Map<?, ?> map ? map.values() : (Collection<?>) value, slot, depth + 1);
      }
      return value;
    }
    return shape.isFrozen() ? value : visitPart(value, shape, slot, depth + 1);
  }

  private void weigh(Collection<?> elements, Slot slot, int depth) {
    textBytes += (long) ELEMENT_BYTES * elements.size();
    // The first elements of a larger set differ from JVM to JVM.
    if (elements instanceof List || elements.size() <= WEIGHED_ELEMENTS) {
      Iterator<?> each = elements.iterator();
      for (int i = 0; i < WEIGHED_ELEMENTS && each.hasNext(); i++) {
        visit(each.next(), slot, depth);
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private Object visitRecord(Object record, Shape shape, int depth) {
    Object[] values = null; // until one of them has to be replaced
    for (int i = 0; i < shape.slots().size(); i++) {
      Slot slot = shape.slots().get(i);
      Object value = slot.field().getType().isPrimitive() ? null : slot.in(record);
      Object copy = visit(value, slot, depth);
      if (copy != value) {
        values = values != null
            ? values
            : shape.slots().stream().map(each -> each.in(record)).toArray();
        values[i] = copy;
      }
    }
    return values == null ? record : Copies.ofRecord(record, values);
  }

  @SuppressWarnings("unchecked") // the copy of a JsonObject's map has the same keys
  private Object visitPart(Object value, Shape shape, Slot slot, int depth) {
    hasMetComparator |= Order.hasOwnRule(value);
    if (value instanceof Map<?, ?> map) {
      Object[] keys = map.keySet().toArray();
      Object[] values = map.values().toArray();
      boolean hasCopiedKey = visitAll(keys, slot, depth);
      boolean hasCopiedValue = visitAll(values, slot, depth);
      partBytes += 2 * ELEMENT_BYTES;
      return hasCopiedKey || hasCopiedValue || !isShared(shape)
          ? Copies.ofMap(map, keys, values)
          : value;
    } else if (value instanceof Collection<?> collection) {
      Object[] elements = collection.toArray();
      return visitAll(elements, slot, depth) || !isShared(shape)
          ? Copies.ofCollection(collection, elements)
          : value;
    } else if (value.getClass().isArray()) {
      return visitArray(value, slot, depth);
    } else if (value instanceof JsonObject json) {
      return new JsonObject((Map<String, Object>) visit(json.getMap(), slot, depth));
    } else if (value instanceof JsonArray json) {
      return new JsonArray((List<?>) visit(json.getList(), slot, depth));
    } else if (value instanceof Map.Entry<?, ?> entry) {
      Object[] pair = {entry.getKey(), entry.getValue()};
      visitAll(pair, slot, depth);
      return new SimpleEntry<>(pair[0], pair[1]);
    } else if (value instanceof Buffer buffer) {
      partBytes += buffer.length();
      return buffer.copy();
    } else if (value instanceof Optional<?> optional) {
      Object[] content = optional.stream().toArray();
      return visitAll(content, slot, depth) ? Optional.of(content[0]) : value;
    }
    return shape.isOpaque() || isImmutable(value, shape, depth)
        ? value
        : Copies.throughJson(value, slot);
  }

  private boolean isShared(Shape collection) {
    return collection.isFixed() && !isThawing;
  }

  private Object visitArray(Object array, Slot slot, int depth) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    if (copy instanceof Object[] elements) {
      visitAll(elements, slot, depth);
    } else {
      partBytes += length;
    }
    return copy;
  }

  /** Replaces each element that can change by its copy. True if there was one. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private boolean visitAll(Object[] elements, Slot slot, int depth) {
    boolean hasCopied = false;
    boolean looksInside = isWeighing || !slot.holdsFrozen();
    for (int i = 0; looksInside && i < elements.length; i++) {
      Object copy = visit(elements[i], slot, depth);
      hasCopied |= copy != elements[i];
      elements[i] = copy;
    }
    partBytes += (long) ELEMENT_BYTES * elements.length;
    return hasCopied;
  }

  /** True for an object of an ordinary class whose fields are final, and need no copy. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private boolean isImmutable(Object value, Shape shape, int depth) {
    return !value.getClass().getName().startsWith("java.")
        && shape.slots().stream()
            .allMatch(field -> Modifier.isFinal(field.field().getModifiers())
                && (field.field().getType().isPrimitive()
                    || visit(field.in(value), field, depth) == field.in(value)));
  }
}
