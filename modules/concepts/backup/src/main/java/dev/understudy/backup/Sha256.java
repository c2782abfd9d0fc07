package dev.understudy.backup;

import dev.understudy.launch.internal.Hashes;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Calculates a SHA-256 (FIPS 180-4) from one buffer after the other. */
final class Sha256 {
  private final MessageDigest digest = Hashes.sha256();

  static String of(Buffer bytes) {
    Sha256 sha256 = new Sha256();
    sha256.add(ByteBuffer.wrap(bytes.getBytes()));
    return sha256.hex();
  }

  /** Does not change the position of the buffer. */
  void add(ByteBuffer bytes) {
    digest.update(bytes.duplicate());
  }

  /** The hash of everything that was added, as 64 hexadecimal digits. Call it once, at the end. */
  String hex() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
