package dev.understudy.store;

import dev.understudy.launch.internal.PlainJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Sends requests to the process that has a store open. Errors of that process are thrown here as if
 * they had happened here.
 */
final class StoreClient {
  private static final Duration TO_CONNECT = Duration.ofSeconds(5);
  private static final Duration TO_GREET = Duration.ofSeconds(10);

  /** Nobody listens at the endpoint, because the process has ended or is ending. */
  static final class Unreachable extends IOException {
    private static final long serialVersionUID = 1;

    private Unreachable(IOException cause) {
      super(cause);
    }
  }

  private final EndpointFile endpoint;
  private final Duration patience;
  private final String job = UUID.randomUUID().toString();
  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(TO_CONNECT).build();

  StoreClient(EndpointFile endpoint) {
    this(endpoint, TO_GREET);
  }

  /** Creates a client that waits up to this time for a sign of life before its request. */
  StoreClient(EndpointFile endpoint, Duration patience) {
    this.endpoint = endpoint;
    this.patience = patience;
  }

  /**
   * Sends a request, passes on each line about its progress, and returns the answer, which is the
   * last line.
   */
  JsonNode follow(String path, JsonNode body, Consumer<JsonNode> progress)
      throws Unreachable, InterruptedException {
    HttpRequest request =
        request(path).POST(BodyPublishers.ofString(body.toString())).build();
    HttpResponse<Stream<String>> response;
    try {
      greet();
      response = http.send(request, HttpResponse.BodyHandlers.ofLines());
    } catch (ConnectException | HttpConnectTimeoutException nobody) {
      throw new Unreachable(nobody);
    } catch (IOException cutOff) {
      throw hasEnded();
    }
    try (Stream<String> lines = response.body()) {
      return last(lines.iterator(), progress).orElseThrow(StoreClient::hasEnded);
    }
  }

  /**
   * Checks that the process is running. The system accepts connections even for a suspended
   * process, so only an answer proves it.
   */
  private void greet() throws IOException, InterruptedException {
    HttpRequest nothingToCancel = request(StoreEndpoint.CANCEL)
        .timeout(patience)
        .POST(BodyPublishers.noBody())
        .build();
    try {
      http.send(nothingToCancel, HttpResponse.BodyHandlers.discarding());
    } catch (HttpConnectTimeoutException nobody) {
      throw nobody;
    } catch (HttpTimeoutException silent) {
      throw StoreException.broken(
          "the process that has this store open does not answer: it is suspended or overloaded;"
              + " resume it (fg, or kill -CONT with its id, which is in the store's file lock),"
              + " and try again");
    }
  }

  /** Cancels the current request of this client. Its answer then says so. */
  void cancel() {
    HttpRequest request =
        request(StoreEndpoint.CANCEL).POST(BodyPublishers.noBody()).build();
    http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(endpoint.at(path))
        .header("Authorization", "Bearer " + endpoint.token())
        .header(StoreEndpoint.JOB, job);
  }

  private static StoreException hasEnded() {
    return StoreException.broken(
        "the store's process ended before it had answered, so the outcome is unknown; check it,"
            + " and try again");
  }

  private static Optional<JsonNode> last(Iterator<String> lines, Consumer<JsonNode> progress) {
    try {
      while (lines.hasNext()) {
        JsonNode line = PlainJson.MAPPER.readTree(lines.next());
        if (line.has("refused")) {
          throw StoreException.refused(line.path("refused").asString());
        }
        if (line.has("broken")) {
          throw StoreException.broken(line.path("broken").asString());
        }
        if (line.has("answer")) {
          return Optional.of(line.path("answer"));
        }
        progress.accept(line);
      }
      return Optional.empty();
    } catch (JacksonException | UncheckedIOException cutOff) {
      return Optional.empty();
    }
  }
}
