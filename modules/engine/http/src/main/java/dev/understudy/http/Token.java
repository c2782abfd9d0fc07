package dev.understudy.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.launch.TemporaryFiles;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  /** Replaces a file in one step. Only its owner can read it. */
  public static void writeSecretFile(Path file, String content) throws IOException {
    Path part = TemporaryFiles.secretNextTo(file);
    try {
      TemporaryFiles.rename(Files.writeString(part, content), file);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
