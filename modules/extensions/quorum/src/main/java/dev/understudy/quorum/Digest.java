package dev.understudy.quorum;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes a number from texts that is equal on every node and JDK, and evenly distributed. */
final class Digest {
  private Digest() {}

  /**
   * The first half of MD5 over the texts. Each is preceded by its length, so "ab", "c" differs from
   * "a", "bc".
   */
  static long of(String... texts) {
    try {
      MessageDigest digest =
          MessageDigest.getInstance("MD5"); // as in Dynamo; it need not resist attacks
      for (String text : texts) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
        digest.update(bytes);
      }
      return ByteBuffer.wrap(digest.digest()).getLong();
    } catch (NoSuchAlgorithmException never) {
      throw new IllegalStateException("every JDK has MD5", never);
    }
  }

  /** The same as 16 hexadecimal digits. */
  static String hex(String... texts) {
    return HexFormat.of().toHexDigits(of(texts));
  }
}
