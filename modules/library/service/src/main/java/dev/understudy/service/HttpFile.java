package dev.understudy.service;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.http.Token;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code http.json} in the folder of a member. Only its owner can read it.
 *
 * @param url where the member answers HTTP, without a path
 * @param token the operator's credential if the cluster is on one machine
 */
record HttpFile(String url, String token) {
  private static final String NAME = "http.json";

  void write(Path folder) {
    try {
      Token.writeSecretFile(folder.resolve(NAME), new RecordCodec().encode(this) + "\n");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static Optional<HttpFile> read(Path folder) {
    try {
      Buffer json = Buffer.buffer(Files.readAllBytes(folder.resolve(NAME)));
      return Optional.of(new RecordCodec().decode(json, HttpFile.class));
    } catch (IOException | IllegalArgumentException notThere) {
      return Optional.empty();
    }
  }
}
