package dev.understudy.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.understudy.http.Token;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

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
    String text = JsonNodeFactory.instance
        .objectNode()
        .put("port", port)
        .put("token", token)
        .toString();
    Token.writeSecretFile(folder.resolve(NAME), text + "\n");
  }

  /** Reads the endpoint from a folder; empty if there is none. */
  static Optional<EndpointFile> read(Path folder) {
    try {
      JsonNode json = new ObjectMapper().readTree(Files.readAllBytes(folder.resolve(NAME)));
      int port = json.path("port").asInt();
      String token = json.path("token").asText();
      return port > 0 && !token.isEmpty()
          ? Optional.of(new EndpointFile(port, token))
          : Optional.empty();
    } catch (IOException notThere) {
      return Optional.empty();
    }
  }

  /** Deletes the file, if it exists. */
  static void delete(Path folder) throws IOException {
    TemporaryFiles.whenFree(() -> Files.deleteIfExists(folder.resolve(NAME)));
  }
}
