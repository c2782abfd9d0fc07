package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.internal.Persistent;
import dev.understudy.cluster.internal.codec.CodecOrder;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.codec.Shape;
import dev.understudy.cluster.internal.codec.Shape.Slot;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Notices that a node sends or stores a map or a set whose order would not survive another process
 * or a restart.
 *
 * <p>Encoding is slow, so {@link CodecOrder} predicts the order. When it first predicts a change for
 * a field, the codec decides, because the record's constructor may restore the order. That settles the
 * field for all runs in this JVM, so a search warns once. A class that a notebook defines again has
 * new fields.
 */
public final class OrderWatch {
  /** After this many records of a class, a long search looks only at one in {@link #SAMPLE}. */
  public static final int FULLY_CHECKED = 10_000;

  public static final int SAMPLE = 17;

  private static final RecordSerializer CODEC = RecordSerializer.JSON.binary();

  /** A field of a record that may lead to a map or a set. */
  private record Watched(Slot slot, AtomicBoolean isSettled) {}

  /** A map or a set in a field, and the type as which it is read. */
  private record Found(Watched field, Class<?> declared, Object value) {
    boolean hasPlaceOf(Found other) {
      return field.equals(other.field) && declared == other.declared;
    }

    Set<?> keys() {
      return CodecOrder.keysOf(value);
    }
  }

  private static final ClassValue<List<Watched>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Watched> computeValue(Class<?> type) {
      return Shape.slotsOf(type).stream()
          .filter(slot -> mayHold(slot.field().getGenericType(), new ArrayList<>()))
          .map(slot -> new Watched(slot, new AtomicBoolean()))
          .toList();
    }
  };

  private static final ClassValue<AtomicLong> COUNTS = new ClassValue<>() {
    @Override
    protected AtomicLong computeValue(Class<?> type) {
      return new AtomicLong();
    }
  };

  private final Warnings warnings;
  private final List<Object> loadedMaps = new ArrayList<>();

  public OrderWatch(Warnings warnings) {
    this.warnings = warnings;
  }

  /** Notes the maps of a loaded record. They are linked because of the codec, not of the node. */
  void loaded(Record record) {
    walk(record, found -> {
      if (found.declared() == Map.class && found.value() instanceof LinkedHashMap) {
        loadedMaps.add(found.value());
      }
    });
  }

  /** True if the node has chosen a class with an order for this map or set. */
  boolean promisesOrder(Object mapOrSet) {
    boolean isLoaded =
        mapOrSet instanceof LinkedHashMap && loadedMaps.stream().anyMatch(map -> map == mapOrSet);
    return !isLoaded && CodecOrder.isDefined(mapOrSet);
  }

  /** Warns of each field that loses its order, in this record and in those inside it. */
  public void check(Record record) {
    if (FIELDS.get(record.getClass()).isEmpty()) {
      return;
    }
    long count = COUNTS.get(record.getClass()).incrementAndGet();
    if (count > FULLY_CHECKED && count % SAMPLE != 0) {
      return;
    }
    List<Found> suspects = new ArrayList<>();
    walk(record, found -> {
      if (!CodecOrder.survives(found.value(), found.declared())
          && promisesOrder(found.value())
          && suspects.stream().noneMatch(found::hasPlaceOf)) {
        suspects.add(found);
      }
    });
    if (!suspects.isEmpty()) {
      settle(record, suspects);
    }
  }

  private void settle(Record record, List<Found> suspects) {
    List<Found> read = new ArrayList<>();
    readBack(record).ifPresent(copy -> walk((Record) copy, read::add));
    for (Found found : suspects) {
      List<List<Object>> orders = read.stream()
          .filter(copy -> copy.hasPlaceOf(found) && copy.keys().equals(found.keys()))
          .<List<Object>>map(copy -> new ArrayList<>(copy.keys()))
          .toList();
      boolean isLost = !orders.isEmpty() && !orders.contains(new ArrayList<Object>(found.keys()));
      if (isLost && !found.field().isSettled().getAndSet(true)) {
        warnings.orderLost(found.field().slot().field(), found.value() instanceof Map);
      }
    }
    suspects.forEach(found -> found.field().isSettled().set(true));
  }

  /** The record as a disk or another process would return it; empty if the codec refuses it. */
  private static Optional<Object> readBack(Record record) {
    try {
      return Optional.of(CODEC.decode(CODEC.encode(record), record.getClass()));
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  /** Reports the maps and sets in all fields that are not settled. */
  private static void walk(Record record, Consumer<Found> visitor) {
    walk(record, record.getClass(), null, 0, visitor);
  }

  private static void walk(
      Object value, Type type, Watched in, int depth, Consumer<Found> visitor) {
    if (depth > RecordWalk.MAX_DEPTH || value instanceof Persistent) {
      return;
    } else if (value instanceof Record) {
      for (Watched field : FIELDS.get(value.getClass())) {
        if (!field.isSettled().get()) {
          Slot slot = field.slot();
          walk(slot.in(value), slot.field().getGenericType(), field, depth + 1, visitor);
        }
      }
      return;
    } else if (value instanceof Map || value instanceof Set) {
      Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
      Class<?> usual = value instanceof Map ? Map.class : Set.class; // for a type variable
      visitor.accept(new Found(in, raw instanceof Class<?> declared ? declared : usual, value));
    }
    Type elementType = elementOf(type);
    for (Object element : elementsOf(value)) {
      if (element instanceof String || element instanceof Number) {
        return; // and so are the others
      }
      walk(element, elementType, in, depth + 1, visitor);
    }
  }

  private static Collection<?> elementsOf(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.values();
    } else if (value instanceof Object[] array) {
      return Arrays.asList(array);
    }
    return value instanceof Collection<?> collection ? collection : List.of();
  }

  /** The type of the elements of a collection or an array, or of the values of a map. */
  private static Type elementOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      return arguments.length == 0 ? Object.class : arguments[arguments.length - 1];
    } else if (type instanceof GenericArrayType array) {
      return array.getGenericComponentType();
    }
    return type instanceof Class<?> array && array.isArray() ? array.getComponentType() : type;
  }

  /** False if no value of this type has a map or a set in it. */
  private static boolean mayHold(Type declared, List<Type> seen) {
    Stream<? extends Type> inside;
    if (declared instanceof ParameterizedType generic) {
      inside = Stream.concat(
          Stream.of(generic.getRawType()), Arrays.stream(generic.getActualTypeArguments()));
    } else if (!(declared instanceof Class<?> type)
        || Map.class.isAssignableFrom(type)
        || Set.class.isAssignableFrom(type)) {
      return true;
    } else if (seen.contains(type)) {
      return false;
    } else {
      seen.add(type);
      inside = type.isRecord()
          ? Arrays.stream(type.getRecordComponents()).map(RecordComponent::getGenericType)
          : type.isSealed()
              ? Arrays.stream(type.getPermittedSubclasses())
              : Stream.ofNullable(type.getComponentType());
    }
    return inside.anyMatch(each -> mayHold(each, seen));
  }
}
