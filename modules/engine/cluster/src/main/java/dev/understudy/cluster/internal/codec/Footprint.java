package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.MachineCall;
import dev.understudy.cluster.protocol.PersistentCollection;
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
 * hash does.
 */
public final class Footprint {
  private static final int OBJECT_BYTES = 16;
  private static final int FIELD_BYTES = 8;
  private static final int MAP_ENTRY_BYTES = 40;

  @SuppressWarnings("UnnecessaryLambda") // a shared part remembers its sum for this very object
  private static final ToLongBiFunction<Object, Object> OF_ENTRY =
      (key, value) -> MAP_ENTRY_BYTES + of(key) + of(value);

  /** Decides which parts of a value count for it. It is asked about the innermost first. */
  interface Sharing {
    /**
     * True if this part counts elsewhere.
     *
     * @param hash the same whenever this part is met unchanged
     * @param ownBytes its whole bytes, without those of its parts that count elsewhere
     */
    boolean countsElsewhere(Object part, int hash, long wholeBytes, long ownBytes);
  }

  private record Layout(int hash, long bytes, List<Shape.Slot> followed) {}

  private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
    @Override
    protected Layout computeValue(Class<?> type) {
      long bytes = 0;
      List<Shape.Slot> followed = new ArrayList<>();
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          bytes += FIELD_BYTES;
          if (isFollowed(field)) {
            followed.add(new Shape.Slot(field, false));
          }
        }
      }
      return new Layout(type.getName().hashCode(), bytes, followed);
    }
  };

  private final Sharing sharing;
  private long bytes;
  private long bytesElsewhere;

  private Footprint(Sharing sharing) {
    this.sharing = sharing;
  }

  /** Counts a part each time that it occurs. */
  public static long of(Object value) {
    return of(value, (part, hash, wholeBytes, ownBytes) -> false);
  }

  /** Leaves out the parts that count elsewhere. */
  static long of(Object value, Sharing sharing) {
    if (isFree(value)) {
      return 0;
    }
    Footprint footprint = new Footprint(sharing);
    footprint.addObject(value);
    return footprint.bytes - footprint.bytesElsewhere;
  }

  /** Like the methods below, adds the bytes of a value and returns its hash. */
  private int addPart(Object part) {
    if (isFree(part)) {
      return 0;
    }
    long before = bytes;
    long elsewhereBefore = bytesElsewhere;
    int hash = addObject(part);
    long wholeBytes = bytes - before;
    long ownBytes = wholeBytes - (bytesElsewhere - elsewhereBefore);
    if (sharing.countsElsewhere(part, hash, wholeBytes, ownBytes)) {
      bytesElsewhere += ownBytes;
    }
    return hash;
  }

  @SuppressWarnings("IfChainToSwitch") // a hot path
  private int addObject(Object value) {
    bytes += OBJECT_BYTES;
    if (value instanceof String text) {
      bytes += text.length();
      return text.hashCode();
    } else if (value instanceof Record) {
      return addFields(value);
    } else if (value instanceof List<?> elements) { // before the rare kinds: a failed test is slow
      return addAll(elements.toArray());
    }
    return addOther(value);
  }

  private int addOther(Object value) {
    if (value instanceof MachineCall call) { // its text would have to be decoded
      return addPart(call.put());
    } else if (value instanceof PersistentCollection shared) {
      bytes += shared.sum(OF_ENTRY);
      return shared.size();
    } else if (value instanceof Collection<?> elements) {
      return addAll(elements.toArray());
    } else if (value instanceof Map<?, ?> map) {
      bytes += (long) MAP_ENTRY_BYTES * map.size();
      return 31 * addAll(map.keySet().toArray()) + addAll(map.values().toArray());
    } else if (value instanceof Optional<?> optional) {
      return 1 + addPart(optional.orElse(null));
    } else if (value instanceof Object[] elements) {
      return addAll(elements);
    } else if (value.getClass().isArray()) {
      bytes += (long) Array.getLength(value) * (value instanceof byte[] ? 1 : FIELD_BYTES);
      return value.hashCode();
    }
    String text = String.valueOf(value);
    long withText = bytes + text.length();
    int hash = addFields(value);
    bytes = Math.max(bytes, withText);
    return hash + text.hashCode();
  }

  private int addAll(Object[] elements) {
    bytes += (long) FIELD_BYTES * elements.length;
    int hash = 1;
    for (Object element : elements) {
      hash = 31 * hash + addPart(element);
    }
    return hash;
  }

  private int addFields(Object owner) {
    Layout layout = LAYOUTS.get(owner.getClass());
    bytes += layout.bytes();
    int hash = layout.hash();
    for (int i = 0; i < layout.followed().size(); i++) {
      hash = 31 * hash + addPart(layout.followed().get(i).in(owner));
    }
    boolean hasOnlyNumbers = owner instanceof Record && layout.followed().isEmpty();
    return hasOnlyNumbers ? hash + owner.hashCode() : hash;
  }

  private static boolean isFree(Object value) {
    return value == null || value instanceof Enum;
  }

  /** An object that is no record may refer to anything, even to itself: only its data counts. */
  private static boolean isFollowed(Field field) {
    Class<?> type = field.getType();
    boolean isData =
        type == String.class || (type.isArray() && type.componentType().isPrimitive());
    return isData || (field.getDeclaringClass().isRecord() && !type.isPrimitive());
  }
}
