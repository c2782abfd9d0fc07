package dev.understudy.service;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.storage.internal.JsonSeal;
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
  private static final RecordCodec CODEC = new RecordCodec();

  void write(Path folder) {
    try {
      PrivateFiles.replaceSecret(folder.resolve(NAME), JsonSeal.sealed(CODEC.encode(this)) + "\n");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static Optional<HttpFile> read(Path folder) {
    try {
      byte[] file = Files.readAllBytes(folder.resolve(NAME));
      return Optional.of(CODEC.decode(JsonSeal.opened(file).toBuffer(), HttpFile.class));
    } catch (IOException | IllegalArgumentException notThere) {
      return Optional.empty();
    }
  }
}
