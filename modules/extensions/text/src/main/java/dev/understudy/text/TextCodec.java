package dev.understudy.text;

import static dev.understudy.text.SharedText.require;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Delete;
import dev.understudy.text.SharedText.Insert;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.SharedText.Side;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Writes operations as bytes: a single one, a delta or a state.
 *
 * <p>The numbers of characters are written as differences. Most of them are small, and in a long
 * text they repeat, so that the compression makes little of them.
 */
public final class TextCodec {
  /**
   * The maximum size of the encoded operations before compression, in bytes. Also the maximum
   * number of characters that they delete.
   */
  public static final int MAX_BYTES = 1 << 23; // more than ten books

  private static final int PLAIN = 1;
  private static final int COMPRESSED = 2;
  private static final int MAX_PLAIN_BYTES = 200; // compression saves nothing here, and is slow
  private static final int CHECKSUM_BYTES = 4;

  private TextCodec() {}

  /** Writes operations in their order; refuses more than {@link #decode} would read. */
  public static byte[] encode(List<Operation> operations) {
    Writer writer = new Writer();
    operations.forEach(writer::write);
    byte[] content = writer.content();
    require(content.length <= MAX_BYTES, () -> "the text has more than " + MAX_BYTES + " bytes");
    boolean isPlain = content.length <= MAX_PLAIN_BYTES;
    byte[] body = isPlain ? content : compress(content);
    return ByteBuffer.allocate(1 + CHECKSUM_BYTES + body.length)
        .put((byte) (isPlain ? PLAIN : COMPRESSED))
        .putInt(checksum(content))
        .put(body)
        .array();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if the bytes are truncated, damaged or too many
   */
  public static List<Operation> decode(byte[] encoded) {
    try {
      ByteBuffer in = ByteBuffer.wrap(encoded);
      int format = in.get();
      require(
          format == PLAIN || format == COMPRESSED, () -> "format " + format + " is unknown here");
      int checksum = in.getInt();
      byte[] body = Arrays.copyOfRange(encoded, in.position(), encoded.length);
      byte[] content = format == PLAIN ? body : decompress(body);
      require(content.length <= MAX_BYTES, () -> "the text has more than " + MAX_BYTES + " bytes");
      require(checksum == checksum(content), () -> "the encoded text is damaged");
      return new Reader(content).operations();
    } catch (BufferUnderflowException | IOException e) {
      throw new IllegalArgumentException("the encoded text is truncated or damaged", e);
    }
  }

  /** Adds up the deleted characters, because a few bytes can delete the same ones again and again. */
  private static int addDeleted(int deleted, int length) {
    require(
        length <= MAX_BYTES - deleted, () -> "more than " + MAX_BYTES + " characters are deleted");
    return deleted + length;
  }

  private static int checksum(byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return (int) checksum.getValue();
  }

  private static byte[] compress(byte[] content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
      out.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // does not happen in memory
    }
    return bytes.toByteArray();
  }

  /** Decompresses at most one byte more than is allowed. */
  private static byte[] decompress(byte[] body) throws IOException {
    try (InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(body))) {
      return in.readNBytes(MAX_BYTES + 1);
    }
  }

  /** An agent as the bytes name it: by its index, after its name at first. */
  private static final class Agent {
    final String name;
    final int index;
    int next; // the number that its next operation should have
    int cursor; // the number after the last of its characters that somebody inserted or deleted

    Agent(String name, int index) {
      this.name = name;
      this.index = index;
    }
  }

  /** Writes the operations, and all their text behind them, which compresses better. */
  private static final class Writer {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    final StringBuilder texts = new StringBuilder();
    final SortedMap<String, Agent> agents = new TreeMap<>(); // by name
    Agent agent; // that made the previous operation
    Agent other; // that inserted the character to which it refers
    int deleted; // characters

    void write(Operation operation) {
      switch (operation) {
        case Insert insert -> {
          writeKind(insert.side() == Side.LEFT ? 'L' : 'R', insert.id(), insert.parent());
          writeInt(insert.id().number() - agent.next);
          writeInt(insert.parent().number() - other.cursor);
          writeText(insert.text());
          agent.next = insert.end();
          agent.cursor = insert.end();
        }
        case Delete delete -> {
          writeKind('D', delete.id(), delete.first());
          writeInt(delete.id().number() - agent.next);
          writeInt(delete.first().number() - other.cursor);
          writeInt(delete.length());
          deleted = addDeleted(deleted, delete.length());
          agent.next = delete.end();
          other.cursor = delete.first().number() + delete.length();
        }
      }
    }

    /** A capital letter says that both agents are those of the previous operation. */
    private void writeKind(char kind, CharId id, CharId place) {
      boolean isSame =
          agent != null && agent.name.equals(id.agent()) && other.name.equals(place.agent());
      bytes.write(isSame ? kind : Character.toLowerCase(kind));
      if (!isSame) {
        agent = writeAgent(id.agent());
        other = writeAgent(place.agent());
      }
    }

    private Agent writeAgent(String name) {
      Agent known = agents.get(name);
      writeInt(known == null ? agents.size() : known.index);
      if (known == null) {
        known = new Agent(name, agents.size());
        agents.put(name, known);
        writeText(name);
      }
      return known;
    }

    private void writeText(String text) {
      writeInt(text.length());
      texts.append(text);
    }

    /** Seven bits in a byte, the lowest first; the lowest of all is the sign. */
    private void writeInt(int value) {
      int rest = value << 1 ^ value >> 31;
      while ((rest & ~0x7F) != 0) {
        bytes.write(rest | 0x80);
        rest >>>= 7;
      }
      bytes.write(rest);
    }

    byte[] content() {
      byte[] operations = bytes.toByteArray();
      byte[] text = texts.toString().getBytes(StandardCharsets.UTF_8);
      return ByteBuffer.allocate(4 + operations.length + text.length)
          .putInt(operations.length)
          .put(operations)
          .put(text)
          .array();
    }
  }

  private static final class Reader {
    final ByteBuffer in;
    final String texts;
    final List<Agent> agents = new ArrayList<>();
    Agent agent;
    Agent other;
    int read; // characters of the texts
    int deleted; // characters

    Reader(byte[] content) {
      int length = ByteBuffer.wrap(content).getInt();
      require(length >= 0 && length <= content.length - 4, () -> "operations are missing");
      in = ByteBuffer.wrap(content, 4, length);
      texts = new String(content, 4 + length, content.length - 4 - length, StandardCharsets.UTF_8);
    }

    List<Operation> operations() {
      List<Operation> operations = new ArrayList<>();
      while (in.hasRemaining()) {
        operations.add(readOperation());
      }
      require(read == texts.length(), () -> "there is text without an operation");
      return operations;
    }

    private Operation readOperation() {
      int letter = in.get();
      char kind = Character.toUpperCase((char) letter);
      if (letter != kind) {
        agent = readAgent();
        other = readAgent();
      }
      boolean isKnown = "LRD".indexOf(kind) >= 0 && agent != null;
      require(isKnown, () -> "unknown kind of operation: " + letter);
      CharId id = new CharId(agent.name, agent.next + readInt());
      CharId place = new CharId(other.name, other.cursor + readInt());
      if (kind == 'D') {
        Delete delete = new Delete(id, place, readInt());
        deleted = addDeleted(deleted, delete.length());
        agent.next = delete.end();
        other.cursor = place.number() + delete.length();
        return delete;
      }
      Insert insert = new Insert(id, place, kind == 'L' ? Side.LEFT : Side.RIGHT, readText());
      agent.next = insert.end();
      agent.cursor = insert.end();
      return insert;
    }

    private Agent readAgent() {
      int index = readInt();
      require(index >= 0 && index <= agents.size(), () -> "unknown agent " + index);
      if (index == agents.size()) {
        agents.add(new Agent(readText(), index));
      }
      return agents.get(index);
    }

    private String readText() {
      int begin = read;
      int length = readInt();
      require(length >= 0 && length <= texts.length() - begin, () -> "a text is truncated");
      read += length;
      return texts.substring(begin, read);
    }

    private int readInt() {
      int value = 0;
      int shift = 0;
      int next = in.get();
      for (; next < 0 && shift < 28; next = in.get()) {
        value |= (next & 0x7F) << shift;
        shift += 7;
      }
      require(next >= 0, () -> "a number is too long");
      value |= next << shift;
      return value >>> 1 ^ -(value & 1);
    }
  }
}
