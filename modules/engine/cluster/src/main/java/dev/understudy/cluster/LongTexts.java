package dev.understudy.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.UTF8JsonGenerator;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Writes long texts as the same JSON as Jackson, with one table lookup for each character and no
 * branch. Jackson's own loop is slow after the first quote or non-ASCII letter of a text, and then
 * takes about half the processor time of a replicated write.
 */
final class LongTexts extends StdSerializer<String> {
  private static final long serialVersionUID = 1;
  private static final int SHORTEST = 64; // characters
  private static final int BLOCK = 128; // characters
  private static final int ROOM = 6 * BLOCK + Long.BYTES; // the most that a block can touch
  private static final int LENGTH_SHIFT = 56;
  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final ThreadLocal<Scratch> SCRATCH = ThreadLocal.withInitial(Scratch::new);

  /** Memory that is used again stays in the processor's cache. A longer text gets its own bytes. */
  private static final class Scratch {
    final char[] block = new char[BLOCK];
    final byte[] bytes = new byte[8 << 10];
  }

  /** For each character: its up to six bytes in JSON, and their number in the highest byte. */
  private static final class Table { // built on first use
    private static final long[] CODES = new long[Character.MAX_VALUE + 1];

    static {
      Arrays.setAll(CODES, letter -> code((char) letter));
    }

    private static long code(char letter) {
      byte[] bytes = json(letter).getBytes(UTF_8);
      long code = (long) bytes.length << LENGTH_SHIFT;
      for (int i = 0; i < bytes.length; i++) {
        code |= (bytes[i] & 0xffL) << (Byte.SIZE * i);
      }
      return code;
    }

    private static String json(char letter) {
      if (Character.isSurrogate(letter)) {
        return "\\u" + HexFormat.of().withUpperCase().toHexDigits(letter);
      }
      String text = String.valueOf(letter);
      return letter < 0x80 ? new String(JsonStringEncoder.getInstance().quoteAsString(text)) : text;
    }
  }

  LongTexts() {
    super(String.class);
  }

  @Override
  public void serialize(String text, JsonGenerator to, SerializerProvider provider)
      throws IOException {
    if (text.length() < SHORTEST || !(to instanceof UTF8JsonGenerator)) {
      to.writeString(text);
      return;
    }
    Scratch scratch = SCRATCH.get();
    char[] block = scratch.block;
    byte[] bytes = scratch.bytes;
    int size = 0;
    for (int begin = 0; begin < text.length(); begin += BLOCK) {
      int count = Math.min(BLOCK, text.length() - begin);
      text.getChars(begin, begin + count, block, 0);
      if (bytes.length - size < ROOM) {
        bytes = Arrays.copyOf(bytes, Math.multiplyExact(2, bytes.length));
      }
      size = encode(block, count, bytes, size);
    }
    to.writeRawUTF8String(bytes, 0, size);
  }

  /** Each character overwrites what the one before it wrote beyond its length. */
  private static int encode(char[] block, int count, byte[] bytes, int begin) {
    int end = begin;
    for (int i = 0; i < count; i++) {
      long code = Table.CODES[block[i]];
      EIGHT_BYTES.set(bytes, end, code);
      end += (int) (code >>> LENGTH_SHIFT);
    }
    return end;
  }

  /** JSON never names the type of a text, even where it does for other values. */
  @Override
  public void serializeWithType(
      String text, JsonGenerator to, SerializerProvider provider, TypeSerializer types)
      throws IOException {
    serialize(text, to, provider);
  }
}
