package dev.understudy.sockets;

import dev.understudy.sim.World;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Locale;

/**
 * Prints how fast simulated HTTP is, by the processor time of the whole JVM. Run it by hand, with the
 * class path of these tests and {@code -XX:+UseSerialGC}. The first rounds warm the JVM up.
 */
final class Speed {
  private static final int ROUNDS = 6;
  private static final int REQUESTS = 100_000;
  private static final int WORLDS = 1000;

  private Speed() {}

  public static void main(String[] arguments) {
    for (int round = 1; round <= ROUNDS; round++) {
      double forRequests = seconds(() -> play(1, REQUESTS));
      double forWorlds = seconds(() -> {
        for (int seed = 1; seed <= WORLDS; seed++) {
          play(seed, 1);
        }
      });
      System.out.printf(
          Locale.ROOT,
          "round %d: %,.0f requests per second; %.2f ms for a world with one request%n",
          round,
          REQUESTS / forRequests,
          1000 * forWorlds / WORLDS);
    }
  }

  private static void play(long seed, int requests) {
    try (World world = World.fromSeed(seed)) {
      Stage.serveName(world, "rome");
      Promise<Void> done = Promise.promise();
      Stage.on(world, "paris", vertx -> {
        ask(vertx.createHttpClient(), requests, done);
        return done.future();
      });
    }
  }

  private static void ask(HttpClient client, int left, Promise<Void> done) {
    if (left == 0) {
      done.complete();
      return;
    }
    Future<?> answer = client
        .request(HttpMethod.GET, 80, "rome", "/")
        .compose(request -> request.send().compose(HttpClientResponse::body));
    answer.onComplete(body -> ask(client, left - 1, done), done::fail);
  }

  private static double seconds(Runnable work) {
    Duration before = processorTime();
    work.run();
    return processorTime().minus(before).toNanos() / 1e9;
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
