package dev.understudy.notebook.kernel;

import dev.understudy.launch.internal.EditedText;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.notebook.NotebookException;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The addresses at which the client expects the kernel.
 *
 * @param ip the address to bind
 * @param key the key for signing messages; "" if they are not signed
 */
public record ConnectionFile(
    String ip,
    int shellPort,
    int controlPort,
    int iopubPort,
    int stdinPort,
    int heartbeatPort,
    String key) {

  /**
   * Reads the file that Jupyter writes.
   *
   * @throws NotebookException if it is missing, incomplete or requires anything other than signed
   *     TCP
   */
  public static ConnectionFile read(Path path) {
    JsonNode json;
    try {
      json = PlainJson.MAPPER.readTree(path.toFile());
    } catch (JacksonException failure) {
      throw new NotebookException(
          "The connection file " + path + " cannot be read ("
              + EditedText.jsonProblem(failure.getOriginalMessage()) + "): Jupyter gives its path",
          failure);
    }
    expect(path, json, "transport", "tcp");
    expect(path, json, "signature_scheme", "hmac-sha256");
    return new ConnectionFile(
        json.path("ip").asString("127.0.0.1"),
        port(path, json, "shell_port"),
        port(path, json, "control_port"),
        port(path, json, "iopub_port"),
        port(path, json, "stdin_port"),
        port(path, json, "hb_port"),
        json.path("key").asString(""));
  }

  private static void expect(Path path, JsonNode json, String field, String value) {
    String found = json.path(field).asString(value);
    if (!found.equals(value)) {
      throw new NotebookException(path + " asks for " + field + " \"" + found
          + "\"; this kernel knows only \"" + value + "\"");
    }
  }

  private static int port(Path path, JsonNode json, String field) {
    int port = json.path(field).asInt(-1);
    if (port < 1 || port > 65_535) {
      throw new NotebookException(
          path + " has no valid \"" + field + "\": expected a port from 1 to 65535");
    }
    return port;
  }

  String address(int port) {
    return "tcp://" + ip + ":" + port;
  }
}
