package dev.understudy.cluster.internal.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.internal.JsonFormat;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.util.Optional;

/** Does the work of {@link RecordCodec}, and adds the two operations that only a journal needs. */
public final class RecordSerializer {
  /** Shared, because learning how to write a type often takes longer than a whole run. */
  public static final RecordSerializer JSON = new RecordSerializer();

  private static final int MOST_BYTES = RecordCodec.MOST_BYTES;

  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private final boolean isBinary;

  public RecordSerializer() {
    this(
        JsonFormat.mapper(StreamReadConstraints.builder()
                .maxNestingDepth(JsonFormat.DEEPEST)
                .maxDocumentLength(MOST_BYTES)
                .maxStringLength(MOST_BYTES)
                .maxNameLength(MOST_BYTES)
                .maxNumberLength(MOST_BYTES))
            .build(),
        false);
  }

  private RecordSerializer(JsonMapper mapper, boolean isBinary) {
    this.mapper = mapper;
    this.writer = mapper.writer();
    this.isBinary = isBinary;
  }

  public RecordSerializer binary() {
    return new RecordSerializer(mapper, true);
  }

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

  public Buffer encode(Object value) {
    return encodeAfter(new byte[0], value);
  }

  /** Writes a prefix and a record into one buffer, which saves a copy. */
  public Buffer encodeAfter(byte[] prefix, Object value) {
    return asBinary(prefix, value, value == null ? Object.class : value.getClass())
        .orElseGet(() -> {
          byte[] json = encode(value, writer);
          return Buffer.buffer(prefix.length + json.length).appendBytes(prefix).appendBytes(json);
        });
  }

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
          "not a " + type.getSimpleName() + ": " + JsonFormat.reason(wrong), wrong);
    } catch (CharConversionException wrong) {
      throw new IllegalArgumentException(
          "not a " + type.getSimpleName() + ": " + wrong.getMessage(), wrong);
    } catch (IOException impossible) {
      throw new IllegalStateException("reading from memory failed", impossible);
    }
  }

  /** The JSON of a record in either form. */
  public byte[] asJson(byte[] bytes) throws IOException {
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
}
