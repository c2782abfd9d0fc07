package dev.understudy.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.understudy.cluster.internal.JsonFormat;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.util.Optional;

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

  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private final boolean isBinary;

  /**
   * Creates a codec for JSON. Everything that can be written can be read, even if a single name or
   * number has the full length.
   */
  public RecordCodec() {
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
          "not a " + type.getSimpleName() + ": " + JsonFormat.reason(wrong), wrong);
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
}
