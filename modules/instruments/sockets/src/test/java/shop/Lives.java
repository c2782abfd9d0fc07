package shop;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** Processes that exit, and their shutdown hooks. */
public final class Lives {
  /** Answers after a second. When it stops, it finishes the requests in flight. */
  public static final class Draining extends VerticleBase {
    private HttpServer server;

    @Override
    public Future<?> start() {
      server = vertx.createHttpServer();
      return server
          .requestHandler(
              request -> vertx.setTimer(1000, timer -> request.response().end("bear")))
          .listen(80);
    }

    @Override
    public Future<?> stop() {
      return server.shutdown(10, SECONDS);
    }
  }

  private Lives() {}

  /** What a main method does. */
  public static Future<String> launch(Vertx vertx) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    return vertx.deployVerticle(new Draining());
  }

  /** Adds a hook, and returns what removes it. */
  public static Runnable addHook(Callable<?> code) {
    Thread hook = new Thread(() -> {
      try {
        code.call();
      } catch (Exception failed) {
        throw new IllegalStateException(failed);
      }
    });
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> Runtime.getRuntime().removeShutdownHook(hook);
  }

  /** Notes the time after a sleep and after a timeout, and then waits for good. */
  public static boolean dawdle(List<Object> notes) throws InterruptedException {
    try {
      Thread.sleep(2000);
      notes.add(Instant.now().getEpochSecond() % 60);
      notes.add(new CountDownLatch(1).await(3, SECONDS));
      notes.add(Instant.now().getEpochSecond() % 60);
      new CountDownLatch(1).await();
      return notes.add("never");
    } finally {
      notes.add("unwound");
    }
  }

  /** Ends the process in one of three ways. */
  public static void exit(String how) {
    switch (how) {
      case "System.exit" -> System.exit(3);
      case "Runtime.exit" -> List.of(3).forEach(Runtime.getRuntime()::exit);
      default -> Runtime.getRuntime().halt(3);
    }
  }
}
