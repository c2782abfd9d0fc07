package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.RecordCodec;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;

/**
 * Predicts what {@link RecordCodec} does to the order of a map or a set, without encoding it. The
 * codec writes a set and a {@code SortedMap} in their own order, and any other map in the order of
 * its keys. The declared type decides into which class it reads them.
 */
public final class CodecOrder {
  private static final int FIRST_BUCKETS = 16; // of a HashMap, which doubles them at three quarters

  private CodecOrder() {}

  /** True if the class of a map or a set, or of the one behind a view, defines an order. */
  public static boolean isDefined(Object mapOrSet) {
    return !(mapOrSet instanceof RecordWalk.Unordered)
        && (mapOrSet instanceof EnumSet
            || keysOf(mapOrSet).spliterator().hasCharacteristics(Spliterator.ORDERED));
  }

  /** True if a map or a set that is read as this type has the order in which it is now. */
  public static boolean survives(Object mapOrSet, Class<?> declared) {
    Set<?> keys = keysOf(mapOrSet);
    if (keys.size() < 2) {
      return true;
    } else if (SortedMap.class.isAssignableFrom(declared)
        || SortedSet.class.isAssignableFrom(declared)) {
      return isAscending(keys);
    } else if (mapOrSet instanceof Map) {
      boolean isReadInOrder = declared == LinkedHashMap.class
          || (declared.isInterface() && declared.isAssignableFrom(LinkedHashMap.class));
      return (mapOrSet instanceof SortedMap || isAscending(keys))
          && (isReadInOrder || isInHashOrder(keys));
    }
    return declared == LinkedHashSet.class
        || declared == EnumSet.class
        || declared.isAssignableFrom(List.class) // a Collection comes back as a list
        || isInHashOrder(keys);
  }

  public static Set<?> keysOf(Object mapOrSet) {
    return mapOrSet instanceof Map<?, ?> map ? map.keySet() : (Set<?>) mapOrSet;
  }

  @SuppressWarnings("unchecked") // a key is compared only with those of its class
  private static boolean isAscending(Set<?> keys) {
    if (keys instanceof SortedSet<?> sorted && sorted.comparator() == null) {
      return true;
    }
    Comparable<Object> last = null;
    for (Object key : keys) {
      if (!(key instanceof Comparable)
          || (last != null && (classOf(last) != classOf(key) || last.compareTo(key) > 0))) {
        return false;
      }
      last = (Comparable<Object>) key;
    }
    return true;
  }

  private static Class<?> classOf(Object key) {
    return key instanceof Enum<?> constant ? constant.getDeclaringClass() : key.getClass();
  }

  private static boolean isInHashOrder(Set<?> keys) {
    int buckets = FIRST_BUCKETS;
    while (keys.size() > buckets / 4 * 3) {
      buckets *= 2;
    }
    int last = 0;
    for (Object key : keys) {
      int hash = key == null ? 0 : key.hashCode();
      int bucket = (hash ^ (hash >>> 16)) & (buckets - 1);
      if (bucket < last) {
        return false;
      }
      last = bucket;
    }
    return true;
  }
}
