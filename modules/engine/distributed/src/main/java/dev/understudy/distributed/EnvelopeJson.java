package dev.understudy.distributed;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.internal.codec.MessageTypes;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RoundTrip;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Encodes envelopes as bytes: names and numbers first, then the message as JSON, or in its
 * {@link RecordCodec#binary} form for a process that reads that. A message belongs
 * to a family: its outermost sealed interface, or else its own record. The receiver looks the name
 * of the family up among those that it expects, so no class is ever loaded by a name from the network.
 */
final class EnvelopeJson {
  private static final byte VERSION = 1;
  private static final byte BINARY = 3; // 2 begins a bundle
  private static final int NUMBERS = 2 * Long.BYTES;
  private static final int MOST_ESCAPED = 9; // bytes of JSON for one of the binary form
  private static final int USUAL_HEAD = 192; // bytes before the JSON

  private final RecordSerializer records = new RecordSerializer();
  private final RecordSerializer binary = records.binary();
  private final Map<String, Class<?>> families = new ConcurrentHashMap<>(); // by name
  private final Map<Class<?>, Family> byRecord = new ConcurrentHashMap<>();
  private final Set<Class<?>> expected = ConcurrentHashMap.newKeySet();
  private volatile Encoded lastEncoded = new Encoded("", false, Buffer.buffer());

  private record Encoded(Object message, boolean isBinary, Buffer json) {}

  private record Family(String name, Class<?> type) {
    static Family of(Class<?> type) {
      return Arrays.stream(type.getInterfaces())
          .filter(Class::isSealed)
          .findFirst()
          .map(Family::of)
          .orElse(new Family(type.getName().substring(type.getName().lastIndexOf('.') + 1), type));
    }
  }

  /** Expects these types, and the messages between clients and members. */
  EnvelopeJson(List<Class<?>> protocol) {
    expect(ClientMessage.class);
    expect(SessionMessage.class);
    for (Class<?> type : protocol) {
      if (!type.isSealed() && !type.isRecord()) {
        throw new IllegalArgumentException(type.getSimpleName()
            + " is no sealed interface and no record, so JSON cannot tell its messages apart");
      }
      expect(type);
    }
  }

  /**
   * Prepares for a record, or for all records of a sealed interface. Any other type, such as that
   * of an answer that may be any record, says nothing about what will arrive.
   *
   * @throws IllegalArgumentException if they cannot travel as JSON
   */
  void expect(Class<?> type) {
    if (!expected.contains(type) && (type.isSealed() || type.isRecord())) {
      MessageTypes.check(type);
      MessageTypes.leaves(type).map(Family::of).forEach(this::register);
      binary.prepare(type); // now, because the first use is slow and would delay an election
      expected.add(type);
    }
  }

  private void register(Family family) {
    Class<?> other = families.putIfAbsent(family.name(), family.type());
    if (other != null && other != family.type()) {
      throw new IllegalArgumentException(family.type().getName() + " and " + other.getName()
          + " would travel between processes under the same name: rename one");
    }
  }

  /**
   * Encodes an envelope.
   *
   * @throws IllegalArgumentException if its message is too long or cannot travel as JSON
   */
  Buffer encode(Envelope envelope) {
    return encode(envelope, false);
  }

  /** The same, and binary if the receiver reads that. */
  Buffer encode(Envelope envelope, boolean isBinary) {
    expect(envelope.message().getClass());
    Family family = byRecord.computeIfAbsent(envelope.message().getClass(), Family::of);
    Encoded last = lastEncoded; // a leader sends the same entries to each follower
    Buffer json = last.isBinary() == isBinary && isWrittenAlike(last.message(), envelope.message())
        ? last.json()
        : (isBinary ? binary : records).encode(envelope.message(), family.type());
    lastEncoded = new Encoded(envelope.message(), isBinary, json);
    Buffer buffer =
        Buffer.buffer(USUAL_HEAD + json.length()).appendByte(isBinary ? BINARY : VERSION);
    appendText(buffer, family.name());
    appendText(buffer, envelope.from());
    appendText(buffer, envelope.to());
    return buffer.appendLong(envelope.id()).appendLong(envelope.answers()).appendBuffer(json);
  }

  /** The {@code equals} of an application's record ignores the order of a map, and perhaps more. */
  @SuppressWarnings("ReferenceEquality") // a message that can change is a new copy each time
  private static boolean isWrittenAlike(Object last, Object message) {
    return last == message || (RoundTrip.isExact(message.getClass()) && last.equals(message));
  }

  /**
   * Decodes an envelope.
   *
   * @throws IllegalArgumentException if the bytes are not a valid envelope
   */
  Envelope decode(Buffer bytes) {
    try {
      if (bytes.getByte(0) != VERSION && !isBinary(bytes)) {
        throw new IllegalArgumentException("an envelope of version " + bytes.getByte(0)
            + ", and this process reads " + VERSION + " and " + BINARY);
      }
      Reader reader = new Reader(bytes);
      String name = reader.text();
      Class<?> family = families.get(name);
      if (family == null) {
        throw new IllegalArgumentException(
            "a message of the family '" + name + "', and this process knows " + families.keySet());
      }
      String from = reader.text();
      String to = reader.text();
      long id = bytes.getLong(reader.at);
      long answers = bytes.getLong(reader.at + Long.BYTES);
      Buffer json = bytes.slice(reader.at + NUMBERS, bytes.length());
      return new Envelope(id, from, to, answers, binary.decode(json, family));
    } catch (IndexOutOfBoundsException tooShort) {
      throw new IllegalArgumentException("an envelope that is cut off", tooShort);
    }
  }

  /** True if the JSON of this encoded envelope exceeds a limit. It is only written if it might. */
  boolean isLongerAsJson(Envelope envelope, Buffer bytes, int limit) {
    if (!isBinary(bytes) || bytes.length() > limit || bytes.length() <= limit / MOST_ESCAPED) {
      return bytes.length() > limit;
    }
    int most = USUAL_HEAD;
    for (byte one : bytes.getBytes()) {
      boolean mayBeEscaped =
          (one >= -16 && one < ' ') || one == '"' || one == '\\'; // from 0xf0: pairs
      most += mayBeEscaped ? MOST_ESCAPED : 1;
    }
    return most > limit && encode(envelope).length() > limit;
  }

  /** Reads only the sender. Every format level must keep it there, so that a refusal can name it. */
  static String senderOf(Buffer envelope) {
    try {
      Reader reader = new Reader(envelope);
      reader.text(); // the family
      return reader.text();
    } catch (IndexOutOfBoundsException tooShort) {
      throw new IllegalArgumentException("an envelope that is cut off", tooShort);
    }
  }

  static boolean isBinary(Buffer envelope) {
    return envelope.getByte(0) == BINARY;
  }

  private static void appendText(Buffer buffer, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    buffer.appendUnsignedShort(bytes.length).appendBytes(bytes);
  }

  /** Reads the texts at the beginning, one after the other. */
  private static final class Reader {
    private final Buffer bytes;
    private int at = 1;

    Reader(Buffer bytes) {
      this.bytes = bytes;
    }

    String text() {
      int begin = at + Short.BYTES;
      at = begin + bytes.getUnsignedShort(at);
      return bytes.getString(begin, at);
    }
  }
}
