package dev.understudy.text;

import static dev.understudy.text.SharedTextPaperTest.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Delete;
import dev.understudy.text.SharedText.Insert;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.SharedText.Side;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TextCodecTest {

  private static List<Operation> operations() {
    Text paris = new Text("paris");
    Text tokyo = new Text("東京");
    paris.insert(0, "Hello 😀 été");
    tokyo.merge(paris.since(Map.of()));
    tokyo.insert(3, "x\u0000y");
    tokyo.delete(1, 6);
    paris.merge(tokyo.since(paris.version()));
    paris.insert(2, "z");
    return paris.since(Map.of());
  }

  /** More than what is written without compression. */
  private static List<Operation> longOperations() {
    Text text = new Text("paris");
    text.merge(operations());
    for (int i = 0; i < 100; i++) {
      text.insert(i / 3, "word " + i);
      text.delete(i, 2);
    }
    return text.since(Map.of());
  }

  static Stream<List<Operation>> texts() {
    return Stream.of(List.of(), operations(), longOperations());
  }

  @ParameterizedTest
  @MethodSource("texts")
  @DisplayName("What was written is read again")
  void readAgain(List<Operation> operations) {
    assertEquals(operations, TextCodec.decode(TextCodec.encode(operations)));
  }

  @ParameterizedTest
  @MethodSource("texts")
  @DisplayName("Truncated bytes are refused, wherever they end, and so is each wrong bit")
  void damaged(List<Operation> operations) {
    byte[] encoded = TextCodec.encode(operations);
    for (int length = 0; length < encoded.length; length++) {
      byte[] bytes = Arrays.copyOf(encoded, length);
      assertRefused("", () -> TextCodec.decode(bytes));
    }
    for (int bit = 0; bit < 8 * encoded.length; bit++) {
      byte[] bytes = encoded.clone();
      bytes[bit / 8] ^= (byte) (1 << bit % 8);
      try {
        assertEquals(
            operations, TextCodec.decode(bytes)); // the compression has bits that say nothing
      } catch (IllegalArgumentException e) {
        // refused
      }
    }
  }

  @Test
  @DisplayName("Hostile bytes with a valid checksum are refused by decode or by merge")
  void hostile() {
    byte[] content = contentOf(operations());
    int refused = 0;
    for (int seed = 0; seed < 20_000; seed++) {
      Random random = new Random(seed);
      byte[] bytes = content.clone();
      for (int i = random.nextInt(3); i >= 0; i--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      Text text = new Text("reader");
      try {
        text.merge(TextCodec.decode(withChecksum(bytes)));
      } catch (IllegalArgumentException e) {
        refused++;
      }
      assertTrue(text.toString().length() <= content.length);
    }
    assertTrue(refused > 10_000, "refused " + refused);
  }

  private static byte[] withChecksum(byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return ByteBuffer.allocate(5 + content.length)
        .put((byte) 1)
        .putInt((int) checksum.getValue())
        .put(content)
        .array();
  }

  @Test
  @Tag("thorough")
  @Timeout(60)
  @DisplayName("A small file cannot keep a replica busy")
  void tooMuchWork() {
    List<Operation> siblings = new ArrayList<>();
    for (int i = 0; i < 300_000; i++) {
      siblings.add(new Insert(new CharId("mallory", i), CharId.ROOT, Side.RIGHT, "x"));
    }
    byte[] encoded = TextCodec.encode(siblings);
    assertTrue(encoded.length < 10_000, encoded.length + " bytes");
    Text text = new Text("reader");
    text.merge(TextCodec.decode(encoded));
    assertEquals(siblings.size(), text.toString().length());

    byte[] names = "malloryparis".getBytes(StandardCharsets.UTF_8); // stand behind the operations
    byte[] one = contentOf(deletes(1));
    byte[] two = contentOf(deletes(2));
    byte[] second = Arrays.copyOfRange(two, one.length - names.length, two.length - names.length);
    ByteBuffer many = ByteBuffer.allocate(one.length + 10_000 * second.length);
    many.put(one, 0, one.length - names.length);
    for (int i = 0; i < 10_000; i++) {
      many.put(second);
    }
    many.put(names).putInt(0, many.capacity() - 4 - names.length);
    assertRefused("characters are deleted", () -> TextCodec.decode(withChecksum(many.array())));
    assertRefused("characters are deleted", () -> TextCodec.encode(deletes(10_000)));
  }

  /** Deletes the same 1,000 characters several times. */
  private static List<Operation> deletes(int times) {
    List<Operation> deletes = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      deletes.add(new Delete(new CharId("mallory", i), new CharId("paris", 0), 1000));
    }
    return deletes;
  }

  /** What a short encoding has behind its checksum. */
  private static byte[] contentOf(List<Operation> operations) {
    byte[] encoded = TextCodec.encode(operations);
    return Arrays.copyOfRange(encoded, 5, encoded.length);
  }

  @Test
  @DisplayName("A small file cannot fill the memory")
  void tooLong() throws IOException {
    ByteArrayOutputStream zeros = new ByteArrayOutputStream();
    zeros.writeBytes(new byte[] {2, 0, 0, 0, 0});
    try (DeflaterOutputStream deflater = new DeflaterOutputStream(zeros)) {
      deflater.write(new byte[TextCodec.MAX_BYTES + 1]);
    }
    assertTrue(zeros.size() < 10_000);
    assertRefused("more than", () -> TextCodec.decode(zeros.toByteArray()));
    Text text = new Text("paris");
    text.insert(0, "x".repeat(TextCodec.MAX_BYTES));
    assertRefused("more than", () -> TextCodec.encode(text.since(Map.of())));
  }
}
