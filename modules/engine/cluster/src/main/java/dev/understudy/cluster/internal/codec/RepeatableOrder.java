package dev.understudy.cluster.internal.codec;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Sorts the maps and sets whose order differs from JVM to JVM as they are written. Otherwise a
 * simulated node would load that order, and its run would not repeat.
 */
final class RepeatableOrder extends ValueSerializerModifier {
  private static final long serialVersionUID = 1;

  private record Ranked(Object key, long number, String text) {
    @SuppressWarnings("EnumOrdinal") // the natural order of the constants
    static Ranked of(Object key) {
      long number = key instanceof Enum<?> constant
          ? constant.ordinal()
          : key instanceof Number value ? value.longValue() : 0;
      return new Ranked(key, number, textOf(key));
    }
  }

  /** A text that is the same for keys or elements with the same content, in every JVM. */
  static String textOf(Object key) {
    return key == null || key instanceof String || key instanceof Number
        ? String.valueOf(key)
        : RecordSerializer.REPEATABLE.encode(key).toString();
  }

  @Override
  public ValueSerializer<?> modifyMapSerializer(
      SerializationConfig config,
      MapType type,
      BeanDescription.Supplier bean,
      ValueSerializer<?> usual) {
    return new Sorting(usual);
  }

  @Override
  public ValueSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription.Supplier bean,
      ValueSerializer<?> usual) {
    return type.isTypeOrSubTypeOf(List.class) ? usual : new Sorting(usual);
  }

  private static Object sorted(Object container) {
    if (Order.keysOf(container).size() < 2 || Order.repeats(container)) {
      return container;
    }
    Map<Object, Object> sorted = new LinkedHashMap<>();
    Order.keysOf(container).stream()
        .map(Ranked::of)
        .sorted(Comparator.comparingLong(Ranked::number).thenComparing(Ranked::text))
        .map(Ranked::key)
        .forEach(key -> sorted.put(key, container instanceof Map<?, ?> map ? map.get(key) : null));
    return container instanceof Map ? sorted : sorted.keySet();
  }

  private static final class Sorting extends ValueSerializer<Object> {
    private final ValueSerializer<Object> usual;

    @SuppressWarnings("unchecked") // it gets a map for a map, and a set for a set
    Sorting(ValueSerializer<?> usual) {
      this.usual = (ValueSerializer<Object>) usual;
    }

    @Override
    public ValueSerializer<?> createContextual(SerializationContext context, BeanProperty field) {
      return new Sorting(context.handlePrimaryContextualization(usual, field));
    }

    @Override
    public boolean isEmpty(SerializationContext context, Object value) {
      return usual.isEmpty(context, value);
    }

    @Override
    public void serialize(Object value, JsonGenerator to, SerializationContext context) {
      usual.serialize(sorted(value), to, context);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator to, SerializationContext context, TypeSerializer type) {
      usual.serializeWithType(value, to, context, type); // which names the class of the value
    }
  }
}
