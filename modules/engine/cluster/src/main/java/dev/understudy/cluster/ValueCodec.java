package dev.understudy.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.CharBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts the values of one type of an application to JSON and back, in the format of {@link
 * RecordCodec}. The type is checked when the codec is made, so that what is read equals what was
 * written. A value may be null and of any size. Maps and sets keep their order.
 *
 * @param <T> the type of the values
 */
public final class ValueCodec<T> {
  private static final List<Class<?>> SCALARS = List.of(
      String.class,
      Boolean.class,
      Character.class,
      Byte.class,
      Short.class,
      Integer.class,
      Long.class,
      Float.class,
      Double.class,
      BigInteger.class,
      BigDecimal.class,
      UUID.class,
      Duration.class,
      Instant.class,
      LocalDate.class,
      Void.class);
  private static final List<Class<?>> KEYS =
      List.of(String.class, Integer.class, Long.class, UUID.class);
  private static final JsonMapper MAPPER = RecordCodec.mapper(StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(RecordCodec.MOST_BYTES))
      .disable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
      .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
      .build();

  private final String name;
  private final ObjectWriter writer;
  private final ObjectReader reader;

  private ValueCodec(JavaType type, String place) {
    check(type, place, new LinkedHashSet<>());
    name = type.getRawClass().getSimpleName();
    writer = MAPPER.writerFor(type);
    reader = MAPPER.readerFor(type);
  }

  /**
   * The codec of this type.
   *
   * @throws IllegalArgumentException if it cannot be encoded; the message names the field
   */
  public static <T> ValueCodec<T> of(Class<T> type) {
    return new ValueCodec<>(MAPPER.constructType(type), type.getSimpleName());
  }

  /** The same for the type argument at this position, from 0, that a class gives to an interface. */
  public static <T> ValueCodec<T> ofArgument(Class<?> owner, Class<?> generic, int position) {
    JavaType type =
        MAPPER.constructType(owner).findSuperType(generic).containedTypeOrUnknown(position);
    return new ValueCodec<>(
        type, "the type " + generic.getTypeParameters()[position] + " of " + owner.getName());
  }

  /** Writes a value, or throws an {@link IllegalArgumentException} that says why it cannot. */
  public String encode(T value) {
    try {
      return writer.writeValueAsString(value);
    } catch (IOException cause) {
      throw refusal("cannot write " + name + " as JSON", cause);
    }
  }

  /** Reads a value, or throws an {@link IllegalArgumentException} that says why it cannot. */
  public T decode(String json) {
    try {
      return reader.readValue(json);
    } catch (IOException cause) {
      throw refusal("not a " + name, cause);
    }
  }

  /** Writes a large value as a text in parts of at most this many characters. */
  public List<String> encodeInParts(T value, int length) {
    PartWriter parts = new PartWriter(length);
    try {
      writer.writeValue(parts, value);
      return parts.written;
    } catch (IOException cause) {
      throw refusal("cannot write " + name + " as JSON", cause);
    }
  }

  /** Reads what {@link #encodeInParts} wrote. */
  public T decodeParts(List<String> parts) {
    try {
      return reader.readValue(new PartReader(parts.iterator()));
    } catch (IOException cause) {
      throw refusal("not a " + name, cause);
    }
  }

  private static IllegalArgumentException refusal(String what, IOException cause) {
    String why =
        cause instanceof JsonProcessingException json ? RecordCodec.reason(json) : cause.toString();
    return new IllegalArgumentException(what + ": " + why, cause);
  }

  private static void check(JavaType type, String place, Set<JavaType> seen) {
    Class<?> raw = type.getRawClass();
    if (raw.isPrimitive() || raw.isEnum() || SCALARS.contains(raw) || !seen.add(type)) {
      return;
    }
    if (type.isContainerType()) {
      JavaType key = type.getKeyType();
      if (key != null && !key.isEnumType() && !KEYS.contains(key.getRawClass())) {
        throw new IllegalArgumentException(place + " is a map with keys of " + key.toCanonical()
            + ": use String, Integer, Long, UUID or an enum as the key, or a list of records");
      }
      check(type.getContentType(), "an element of " + place, seen);
    } else if (raw.isRecord()) {
      for (RecordComponent field : raw.getRecordComponents()) {
        check(
            MAPPER.getTypeFactory().resolveMemberType(field.getGenericType(), type.getBindings()),
            raw.getSimpleName() + "." + field.getName(),
            seen);
      }
    } else if (raw.isSealed() && raw.isInterface()) {
      checkNames(raw, new TreeMap<>());
      for (Class<?> permitted : raw.getPermittedSubclasses()) {
        check(MAPPER.constructType(permitted), "a case of " + raw.getSimpleName(), seen);
      }
    } else {
      throw new IllegalArgumentException(place + " is " + raw.getName()
          + ", which cannot be stored and read back: use a record, a sealed interface of records,"
          + " an enum, a string, a number, UUID, Instant, LocalDate, Duration, or a list, set, map"
          + " or array of these");
    }
  }

  /** JSON tells the cases of a sealed interface apart by their simple names. */
  private static void checkNames(Class<?> family, Map<String, Class<?>> byName) {
    for (Class<?> permitted : family.getPermittedSubclasses()) {
      if (permitted.isSealed() && permitted.isInterface()) {
        checkNames(permitted, byName);
      } else if (byName.computeIfAbsent(permitted.getSimpleName(), name -> permitted)
          != permitted) {
        throw new IllegalArgumentException(permitted.getName() + " and "
            + byName.get(permitted.getSimpleName()).getName() + " have the same name: rename one");
      }
    }
  }

  private static final class PartWriter extends Writer {
    private final List<String> written = new ArrayList<>();
    private final StringBuilder rest = new StringBuilder();
    private final int length;

    PartWriter(int length) {
      this.length = length;
    }

    @Override
    public void write(char[] text, int from, int count) {
      rest.append(text, from, count);
      while (rest.length() > length) {
        written.add(rest.substring(0, length));
        rest.delete(0, length);
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      written.add(rest.toString());
    }
  }

  private static final class PartReader extends Reader {
    private final Iterator<String> parts;
    private CharBuffer part = CharBuffer.allocate(0);

    PartReader(Iterator<String> parts) {
      this.parts = parts;
    }

    @Override
    public int read(char[] into, int from, int most) {
      while (!part.hasRemaining()) {
        if (!parts.hasNext()) {
          return -1;
        }
        part = CharBuffer.wrap(parts.next());
      }
      int count = Math.min(most, part.remaining());
      part.get(into, from, count);
      return count;
    }

    @Override
    public void close() {}
  }
}
