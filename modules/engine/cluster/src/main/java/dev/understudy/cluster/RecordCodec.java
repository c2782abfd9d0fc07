package dev.understudy.cluster;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.understudy.launch.internal.EditedText;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts records to JSON and back, for journals and the network. A value whose declared type is a
 * sealed interface is written with the simple name of its record, {@code
 * {"Put":{"key":"paw","value":"left"}}}, so no class name is ever read. A duration is a text such
 * as {@code "PT0.25S"}. It refuses unknown and missing fields, which the message names, and values
 * of a wrong type.
 *
 * <p>Real disks and sockets get the same values in a {@link #binary} form, which is quicker.
 */
public final class RecordCodec {
  /** The longest JSON text that is written or read, in bytes. */
  public static final int MOST_BYTES = 16 << 20;

  static final int DEEPEST = 200; // reading 1000 levels overflows the stack

  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private final boolean isBinary;

  /**
   * Creates a codec for JSON. Everything that can be written can be read, even if a single name or
   * number has the full length.
   */
  public RecordCodec() {
    this(
        mapper(StreamReadConstraints.builder()
                .maxNestingDepth(DEEPEST)
                .maxDocumentLength(MOST_BYTES)
                .maxStringLength(MOST_BYTES)
                .maxNameLength(MOST_BYTES)
                .maxNumberLength(MOST_BYTES))
            .build(),
        false);
  }

  private RecordCodec(JsonMapper mapper, boolean isBinary) {
    this.mapper = mapper;
    this.writer = mapper.writer();
    this.isBinary = isBinary;
  }

  /**
   * A codec that writes records as CBOR (RFC 8949), with the names and the nesting of their JSON. It
   * reads both forms by the same rules. A record with a map, a set, a time, a fraction or an annotation
   * stays JSON.
   */
  public RecordCodec binary() {
    return new RecordCodec(mapper, true);
  }

  /** The format, with these limits on what is read. */
  static JsonMapper.Builder mapper(StreamReadConstraints.Builder limits) {
    return JsonMapper.builder(JsonFactory.builder()
            .streamReadConstraints(limits.build())
            .streamWriteConstraints(
                StreamWriteConstraints.builder().maxNestingDepth(DEEPEST).build())
            .build())
        .annotationIntrospector(new SealedTypes())
        .accessorNaming(new ComponentsOnly())
        .addModule(new SimpleModule()
            .addKeySerializer(String.class, new WholeKeys())
            .addSerializer(Duration.class, ToStringSerializer.instance)
            .addDeserializer(
                Duration.class,
                new Times<>(Duration.class, Duration::parse, "a duration such as \"PT0.25S\""))
            .addSerializer(Instant.class, ToStringSerializer.instance)
            .addDeserializer(
                Instant.class,
                new Times<>(
                    Instant.class, Instant::parse, "a time such as \"2024-05-17T09:30:00Z\""))
            .addSerializer(LocalDate.class, ToStringSerializer.instance)
            .addDeserializer(
                LocalDate.class,
                new Times<>(LocalDate.class, LocalDate::parse, "a date such as \"2024-05-17\"")))
        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  }

  /**
   * Prepares for records of this type, or of all that a sealed interface permits, so that the first of
   * them does not have to wait for it.
   */
  public void prepare(Class<?> type) {
    if (isBinary) {
      BinaryForm.prepare(type);
    }
    if (type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        prepare(permitted);
      }
    } else {
      mapper.writerFor(type);
      mapper.readerFor(type);
    }
  }

  /**
   * Writes a record. Equal records give equal bytes, unless they contain a set, which has no order.
   */
  public Buffer encode(Object value) {
    return encodeAfter(new byte[0], value);
  }

  Buffer encodeAfter(byte[] prefix, Object value) {
    return asBinary(prefix, value, value == null ? Object.class : value.getClass())
        .orElseGet(() -> {
          byte[] json = encode(value, writer);
          return Buffer.buffer(prefix.length + json.length).appendBytes(prefix).appendBytes(json);
        });
  }

  /**
   * Writes a value for a field of this type; if that is a sealed interface, with the record's name.
   */
  public Buffer encode(Object value, Class<?> declared) {
    return asBinary(new byte[0], value, declared)
        .orElseGet(() -> Buffer.buffer(encode(value, mapper.writerFor(declared))));
  }

  private Optional<Buffer> asBinary(byte[] prefix, Object value, Class<?> declared) {
    return isBinary ? BinaryForm.encode(prefix, value, declared) : Optional.empty();
  }

  private static byte[] encode(Object value, ObjectWriter writer) {
    try {
      byte[] json = writer.writeValueAsBytes(value);
      if (json.length > MOST_BYTES) {
        throw new IllegalArgumentException(value.getClass().getSimpleName()
            + " needs "
            + json.length
            + " bytes as JSON, more than the "
            + MOST_BYTES
            + " allowed: split it");
      }
      return json;
    } catch (JsonProcessingException unwritable) {
      throw new IllegalArgumentException(
          "cannot write "
              + value.getClass().getSimpleName()
              + " as JSON: "
              + unwritable.getOriginalMessage(),
          unwritable);
    }
  }

  /**
   * Reads a record of this type.
   *
   * @throws IllegalArgumentException if the text is not such a record; the message says why
   */
  public <R> R decode(Buffer json, Class<R> type) {
    if (json.length() > MOST_BYTES) {
      throw new IllegalArgumentException(
          "not read as " + type.getSimpleName() + ": longer than " + MOST_BYTES + " bytes");
    }
    byte[] bytes = json.getBytes();
    return isBinary && Cbor.isMap(bytes)
        ? BinaryForm.decode(bytes, type).orElseGet(() -> fromJson(bytes, type))
        : fromJson(bytes, type);
  }

  private <R> R fromJson(byte[] bytes, Class<R> type) {
    try {
      R value = mapper.readValue(asJson(bytes), type);
      if (value == null) {
        throw new IllegalArgumentException(
            "expected a " + type.getSimpleName() + " but the text is null");
      }
      return value;
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(
          "not a " + type.getSimpleName() + ": " + reason(wrong), wrong);
    } catch (CharConversionException wrong) {
      throw new IllegalArgumentException(
          "not a " + type.getSimpleName() + ": " + wrong.getMessage(), wrong);
    } catch (IOException impossible) {
      throw new IllegalStateException("reading from memory failed", impossible);
    }
  }

  /** The JSON of a record in either form. */
  byte[] asJson(byte[] bytes) throws IOException {
    if (!isBinary || !Cbor.isMap(bytes)) {
      return bytes;
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    try (JsonGenerator to = mapper.createGenerator(json)) {
      Cbor.Reader from = new Cbor.Reader(bytes);
      from.copyTo(to);
      from.require(from.isAtEnd());
    } catch (IllegalArgumentException wrong) {
      throw new CharConversionException(wrong.getMessage());
    }
    return json.toByteArray();
  }

  /** Jackson's message without its hint at a setting that users cannot change. */
  static String reason(JsonProcessingException problem) {
    return EditedText.jsonProblem(problem.getOriginalMessage());
  }

  /** Reads times only as text such as {@code "PT0.25S"}, because a bare number has no unit. */
  private static final class Times<T> extends StdDeserializer<T> {
    private static final long serialVersionUID = 1;

    private final transient Function<String, T> parser;
    private final String expected;

    Times(Class<T> type, Function<String, T> parser, String expected) {
      super(type);
      this.parser = parser;
      this.expected = expected;
    }

    @Override
    public T deserialize(JsonParser from, DeserializationContext context) throws IOException {
      String text = from.currentToken() == JsonToken.VALUE_STRING ? from.getText() : "";
      try {
        return parser.apply(text);
      } catch (DateTimeParseException none) {
        throw JsonMappingException.from(
            from, "expected " + expected + " but found " + from.getText());
      }
    }
  }

  /** Writes only the components of a record, not the results of its other methods. */
  private static final class ComponentsOnly extends DefaultAccessorNamingStrategy.Provider {
    private static final long serialVersionUID = 1;

    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
      return new DefaultAccessorNamingStrategy.RecordNaming(config, type) {
        @Override
        public String findNameForRegularGetter(AnnotatedMethod method, String name) {
          return _fieldNames.contains(name) ? name : null;
        }
      };
    }
  }

  /** Refuses keys that Jackson would write in a form that it cannot read. */
  private static final class WholeKeys extends StdSerializer<String> {
    private static final long serialVersionUID = 1;

    WholeKeys() {
      super(String.class);
    }

    @Override
    public void serialize(String key, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      boolean isWhole = key.codePoints()
          .allMatch(point -> point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE);
      if (!isWhole) {
        throw JsonMappingException.from(to, "a key of a map holds half a surrogate pair");
      }
      to.writeFieldName(key);
    }
  }

  /** Tells Jackson which records a sealed interface permits. */
  static class SealedTypes extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    @SuppressWarnings("deprecation") // its successor is missing in the Jackson of Vert.x's own BOM
    public JsonTypeInfo.Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
      return isFamily(annotated.getRawType())
          ? JsonTypeInfo.Value.construct(
              JsonTypeInfo.Id.NAME, JsonTypeInfo.As.WRAPPER_OBJECT, null, null, false, true)
          : super.findPolymorphicTypeInfo(config, annotated);
    }

    @Override
    public List<NamedType> findSubtypes(Annotated annotated) {
      if (!isFamily(annotated.getRawType())) {
        return super.findSubtypes(annotated);
      }
      List<NamedType> permitted = new ArrayList<>();
      collect(annotated.getRawType(), permitted);
      return permitted;
    }

    /** An enum whose constants have bodies is sealed too. */
    boolean isFamily(Class<?> type) {
      return type.isSealed() && !type.isEnum();
    }

    private void collect(Class<?> type, List<NamedType> permitted) {
      for (Class<?> subtype : type.getPermittedSubclasses()) {
        if (isFamily(subtype)) {
          collect(subtype, permitted);
        } else {
          permitted.add(new NamedType(subtype, subtype.getSimpleName()));
        }
      }
    }
  }
}
