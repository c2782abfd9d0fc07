package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.Persistent;
import dev.understudy.cluster.internal.codec.Shape.Slot;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A walk through a record. It finds the parts that can change, copies them as a network or a disk
 * would, and estimates the size. A record without such parts is not copied.
 */
public final class RecordWalk {
  /** A collection, array or other object that can change, and its {@link #contentsOf} when found. */
  public record Part(Slot slot, Object value, Object contents) {}

  /** The copy of a map or a set without an order. It is linked only so that runs repeat. */
  interface Unordered {}

  private static final class UnorderedMap extends LinkedHashMap<Object, Object>
      implements Unordered {
    private static final long serialVersionUID = 1;
  }

  private static final class UnorderedSet extends LinkedHashSet<Object> implements Unordered {
    private static final long serialVersionUID = 1;
  }

  public static final int MAX_DEPTH = 200; // as in JSON
  private static final int WEIGHED_ELEMENTS = 8; // of a collection that cannot change
  private static final int ELEMENT_BYTES = 8;
  private static final int LONG_TEXT = 400; // characters

  public final List<Part> parts = new ArrayList<>();
  private long partBytes; // the size of the parts, without what their elements hold
  private long textBytes; // the size of the rest, roughly, if it is weighing
  private boolean isWeighing; // looks also into what cannot change
  private final Predicate<Object> hasOrder; // is asked for each map and set that is copied
  private boolean isThawing; // copies also the collections that cannot change
  private Object lastLongText; // it takes no more memory if it comes again

  public RecordWalk() {
    this(CodecOrder::isDefined);
  }

  public RecordWalk(Predicate<Object> hasOrder) {
    this.hasOrder = hasOrder;
  }

  /** The record itself if nothing in it can change, otherwise a copy. */
  public static Object copyOf(Object record) {
    boolean canChange = record instanceof Record && !Shape.of(record).isFrozen();
    return canChange ? new RecordWalk().through(record) : record;
  }

  /** A copy whose collections can all be changed, as in a record that was read from a disk. */
  public static Object changeableCopyOf(Object record) {
    RecordWalk walk = new RecordWalk();
    walk.isThawing = true;
    return walk.through(record);
  }

  /** The {@link #copyOf} each record of a list. */
  public static List<Object> copiesOf(List<?> records) {
    return records.stream().map(RecordWalk::copyOf).toList();
  }

  /** What a part holds now, to be compared with {@code Objects.deepEquals}. */
  public static Object contentsOf(Object part) {
    if (part instanceof Collection<?> collection) {
      return collection.toArray();
    } else if (part instanceof Map<?, ?> map) {
      return new Object[] {map.keySet().toArray(), map.values().toArray()};
    } else if (part.getClass().isArray()) {
      int length = Array.getLength(part);
      Object copy = Array.newInstance(part.getClass().getComponentType(), length);
      System.arraycopy(part, 0, copy, 0, length);
      return copy;
    }
    List<Slot> fields = Shape.of(part).slots();
    return fields.isEmpty()
        ? part.toString()
        : Arrays.deepToString(fields.stream().map(field -> field.in(part)).toArray());
  }

  public Object through(Object record) {
    return visit(record, null, 0);
  }

  /** Sets whether {@link #bytes} includes what cannot change, which takes a longer walk. */
  public void setWeighing(boolean isWeighing) {
    this.isWeighing = isWeighing;
  }

  public long partBytes() {
    return partBytes;
  }

  public long bytes() {
    return partBytes + textBytes;
  }

  /** Prepares for the next record. */
  public void clear() {
    parts.clear();
    partBytes = 0;
    textBytes = 0;
  }

  private Object visit(Object value, Slot slot, int depth) {
    if (value instanceof String text) {
      textBytes += value == lastLongText ? 0 : text.length();
      lastLongText = text.length() > LONG_TEXT ? value : lastLongText;
      return value;
    } else if (value == null || depth > MAX_DEPTH) {
      return value;
    } else if (value instanceof Persistent shared) {
      textBytes += (long) ELEMENT_BYTES * shared.size();
      return value;
    }
    Shape shape = Shape.of(value);
    if (shape.isFrozen() && !isWeighing) {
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
    return values == null ? record : shape.with(record, values);
  }

  private Object visitPart(Object value, Shape shape, Slot slot, int depth) {
    int partsBefore = parts.size();
    Object contents = contentsOf(value);
    if (!shape.isFixed() || isThawing) {
      parts.add(new Part(slot, value, contents));
    }
    Object copied = contents instanceof Object[] elements
        ? visitAll(elements, value instanceof Map, slot, depth)
        : contents;
    if (!(contents instanceof Object[])) {
      partBytes += contents instanceof String text ? text.length() : Array.getLength(contents);
    }
    if (parts.size() == partsBefore) {
      return value;
    } else if (value.getClass().isArray()) {
      return copied instanceof Object[] ? copied : contentsOf(value);
    }
    return shape.isPlain() && copied instanceof Object[] elements ? like(value, elements) : value;
  }

  private Object[] visitAll(Object[] elements, boolean isMap, Slot slot, int depth) {
    Object[] copies = elements.clone();
    boolean looksInside = isMap || isWeighing || !slot.holdsFrozen();
    for (int i = 0; looksInside && i < copies.length; i++) {
      copies[i] = isMap
          ? visitAll((Object[]) elements[i], false, slot, depth)
          : visit(elements[i], slot, depth);
    }
    partBytes += (long) ELEMENT_BYTES * copies.length;
    return copies;
  }

  /** A collection with these contents that has the order and the interfaces of the original. */
  @SuppressWarnings("unchecked") // a comparator gets the same elements as before
  private Object like(Object original, Object[] contents) {
    if (original instanceof Map) {
      Map<Object, Object> map = original instanceof SortedMap<?, ?> sorted
          ? new TreeMap<>((Comparator<Object>) sorted.comparator())
          : hasOrder.test(original) ? new LinkedHashMap<>() : new UnorderedMap();
      Object[] keys = (Object[]) contents[0];
      for (int i = 0; i < keys.length; i++) {
        map.put(keys[i], ((Object[]) contents[1])[i]);
      }
      return map;
    }
    Collection<Object> copy;
    if (original instanceof Set) {
      copy = original instanceof SortedSet<?> sorted
          ? new TreeSet<>((Comparator<Object>) sorted.comparator())
          : hasOrder.test(original) ? new LinkedHashSet<>() : new UnorderedSet();
    } else if (original instanceof Queue) {
      copy = original instanceof ArrayDeque ? new ArrayDeque<>() : new LinkedList<>();
    } else {
      copy = new ArrayList<>(contents.length);
    }
    Collections.addAll(copy, contents);
    return copy;
  }
}
