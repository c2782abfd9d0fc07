package dev.understudy.cluster.internal.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts the maps and sets whose order differs from JVM to JVM as they are written. Otherwise a
 * simulated node would load that order, and its run would not repeat.
 */
final class RepeatableOrder extends BeanSerializerModifier {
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
  public JsonSerializer<?> modifyMapSerializer(
      SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> usual) {
    return new Sorting(usual);
  }

  @Override
  public JsonSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonSerializer<?> usual) {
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

  private static final class Sorting extends JsonSerializer<Object>
      implements ContextualSerializer {
    private final JsonSerializer<Object> usual;

    @SuppressWarnings("unchecked") // it gets a map for a map, and a set for a set
    Sorting(JsonSerializer<?> usual) {
      this.usual = (JsonSerializer<Object>) usual;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty field)
        throws JsonMappingException {
      return new Sorting(provider.handlePrimaryContextualization(usual, field));
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object value) {
      return usual.isEmpty(provider, value);
    }

    @Override
    public void serialize(Object value, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      usual.serialize(sorted(value), to, provider);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator to, SerializerProvider provider, TypeSerializer type)
        throws IOException {
      usual.serializeWithType(value, to, provider, type); // which names the class of the value
    }
  }
}
