package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Sends requests to the instances, for the tests. */
record Customer(ThreeInstances shop) {
  /** The status is 0 if there was no answer. */
  record Answer(int status, String body) {}

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Sends a request such as "GET /stock?toy=bear" once. */
  Answer send(String instance, String request) {
    String[] parts = request.split(" ", 2);
    URI uri = URI.create("http://127.0.0.1:" + shop.port(instance) + parts[1]);
    try {
      HttpResponse<String> response = HTTP.send(
          HttpRequest.newBuilder(uri)
              .version(HttpClient.Version.HTTP_1_1)
              .method(parts[0], HttpRequest.BodyPublishers.noBody())
              .timeout(Duration.ofSeconds(30))
              .build(),
          HttpResponse.BodyHandlers.ofString());
      return new Answer(response.statusCode(), response.body().strip());
    } catch (IOException lost) {
      return new Answer(0, lost.toString());
    } catch (InterruptedException ended) {
      throw new IllegalStateException(ended);
    }
  }

  /** Like {@link #send}, and repeats the request while the shop is not available. */
  Answer ask(String instance, String request) {
    Answer[] last = {null};
    until(instance + " answers " + request, () -> {
      last[0] = send(instance, request);
      return last[0].status() > 0 && last[0].status() < 500;
    });
    return last[0];
  }

  /** Like {@link #ask}, for a request that must succeed. */
  String get(String instance, String request) {
    Answer answer = ask(instance, request);
    assertEquals(200, answer.status(), request + ": " + answer.body());
    return answer.body();
  }

  static void until(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        fail("waited in vain until " + what);
      }
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
  }

  /** A first port whose five companions are free too. It is below those that the system hands out. */
  static int freePorts() {
    return new Random()
        .ints(1000, 10_000, 19_000)
        .filter(first -> IntStream.of(0, 1, 2, 1000, 1001, 1002).allMatch(n -> isFree(first + n)))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
