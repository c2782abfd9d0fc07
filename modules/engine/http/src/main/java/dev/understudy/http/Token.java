package dev.understudy.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** A secret that a request shows as {@code Authorization: Bearer TEXT}. */
public record Token(String text) {
  /** A new token of 128 random bits. */
  public static Token random() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return new Token(HexFormat.of().formatHex(bytes));
  }

  /** True if the request shows this token. The comparison takes constant time. */
  public boolean isIn(HttpServerRequest request) {
    String given = String.valueOf(request.getHeader("Authorization"));
    return MessageDigest.isEqual(given.getBytes(UTF_8), ("Bearer " + text).getBytes(UTF_8));
  }

  boolean is(String given) {
    return MessageDigest.isEqual(given.getBytes(UTF_8), text.getBytes(UTF_8));
  }

  /** Replaces a file in one step. Only its owner can read it, as with every temporary file. */
  public static void writeSecretFile(Path file, String content) throws IOException {
    Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".secret", ".tmp");
    try {
      Files.move(Files.writeString(part, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
