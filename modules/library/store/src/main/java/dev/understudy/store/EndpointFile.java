package dev.understudy.store;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.storage.internal.JsonSeal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * The port and the token of a running store. Any user who can read this file can use the store.
 *
 * @param port on the loopback address
 * @param token the token that every request must have
 */
record EndpointFile(int port, String token) {
  private static final String NAME = "endpoint.json";

  /** The address of a path of the endpoint. */
  URI at(String requestPath) {
    return URI.create("http://127.0.0.1:" + port + requestPath);
  }

  /**
   * Writes it to a folder. Only the owner of the process can read the file, from its first byte on.
   */
  void write(Path folder) throws IOException {
    JsonObject json = JsonObject.of("port", port, "token", token);
    PrivateFiles.replaceSecret(folder.resolve(NAME), JsonSeal.sealed(json.toBuffer()) + "\n");
  }

  /** Reads the endpoint from a folder; empty if there is none. Refuses a damaged one. */
  static Optional<EndpointFile> read(Path folder) {
    try {
      JsonObject json = JsonSeal.opened(Files.readAllBytes(folder.resolve(NAME)));
      return Optional.of(PlainJson.MAPPER.readValue(json.encode(), EndpointFile.class));
    } catch (IllegalArgumentException | JacksonException damaged) {
      throw StoreException.refused(folder.resolve(NAME) + " is damaged: restart the store");
    } catch (IOException notThere) {
      return Optional.empty();
    }
  }

  /** Deletes the file, if it exists. */
  static void delete(Path folder) throws IOException {
    TemporaryFiles.whenFree(() -> Files.deleteIfExists(folder.resolve(NAME)));
  }
}
