package dev.understudy.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/** The exceptions for code that needs what a simulated world does not have. */
final class Refusal {
  private static final String MODULE = "understudy-sockets";
  private static final String BLOCKING =
      ". With the module " + MODULE + ", world.allowBlockingCode() runs it";

  private Refusal() {}

  /** Exports are not enough, because a world reads private fields in these packages. */
  static void checkModulePath() {
    Module sim = Refusal.class.getModule();
    String reader = sim.isNamed() ? sim.getName() : "ALL-UNNAMED";
    String options = "";
    for (String needed : List.of(
        "io.vertx.core/io.vertx.core.impl",
        "io.vertx.core/io.vertx.core.eventbus.impl",
        "io.vertx.core/io.vertx.core.internal.resolver",
        "io.netty.common/io.netty.util.concurrent",
        "io.vertx.circuitbreaker/io.vertx.circuitbreaker.impl")) {
      String[] names = needed.split("/", 2);
      if (ModuleLayer.boot()
          .findModule(names[0])
          .filter(it -> !it.isOpen(names[1], sim))
          .isPresent()) {
        options += " --add-opens=" + needed + "=" + reader;
      }
    }
    if (!options.isEmpty()) {
      throw new IllegalStateException("a simulated world uses internals that the module path hides:"
          + " put Vert.x and Netty on the class path, or start java with" + options);
    }
  }

  static IllegalStateException unfitVertx(Throwable cause) {
    String version = "of an unknown version";
    try (InputStream file =
        Vertx.class.getClassLoader().getResourceAsStream("META-INF/vertx/vertx-version.txt")) {
      version = file == null ? version : new String(file.readAllBytes(), UTF_8).strip();
    } catch (IOException unreadable) {
      cause.addSuppressed(unreadable);
    }
    return new IllegalStateException(
        "a simulated world does not fit the internals of Vert.x " + version + " or of its Netty:"
            + " use Vert.x 5.1 or 5.2, with the version of Netty that it names",
        cause);
  }

  /** Vert.x closes a dropped client on the thread of a {@link java.lang.ref.Cleaner}. */
  static IllegalStateException foreignThread(Thread thread, String loop) {
    String advice = thread.getName().startsWith("Cleaner-")
        ? "the garbage collector has closed something that a verticle dropped, such as an HTTP"
            + " client. Keep it in a field, or add the module " + MODULE
        : "keep threads, parallel streams and context-less Future.timeout out of simulated verticles";
    return new IllegalStateException("thread '" + thread.getName() + "' reached into the loop of '"
        + loop + "', so this run cannot be repeated: " + advice);
  }

  static UnsupportedOperationException clusterManager() {
    return new UnsupportedOperationException("a simulated world has no cluster manager: let the"
        + " processes talk over HTTP or TCP, or start their verticles with deploy, which gives all"
        + " nodes one event bus");
  }

  static UnsupportedOperationException sockets() {
    return new UnsupportedOperationException(
        "a simulated world has no sockets, HTTP or DNS without the module " + MODULE
            + ": add it as a test dependency, or let the nodes talk over the event bus");
  }

  static UnsupportedOperationException channel(String kind) {
    return new UnsupportedOperationException("a simulated world has no " + kind
        + ": use TCP with the module " + MODULE + ", or test this part on an ordinary Vertx");
  }

  static UnsupportedOperationException files(String name) {
    return new UnsupportedOperationException("a simulated world has no file system (asked for '"
        + name + "'): add the module " + MODULE
        + " to read files, or pass the verticle a disk that it can simulate");
  }

  static UnsupportedOperationException threading(ThreadingModel model) {
    return new UnsupportedOperationException(
        "a simulated world has no real thread for the threading"
            + " model "
            + model
            + ": deploy the verticle with ThreadingModel.EVENT_LOOP, or test it on an ordinary Vertx"
            + (model == ThreadingModel.WORKER ? BLOCKING : ""));
  }

  static UnsupportedOperationException realTimer() {
    return new UnsupportedOperationException(
        "Future.timeout on a future without a context waits in real time, which a simulated world does"
            + " not have: make the future in a verticle's context, from vertx or one of its futures, or use"
            + " vertx.setTimer");
  }

  static UnsupportedOperationException timeToLive() {
    return new UnsupportedOperationException(
        "Vert.x measures the time to live of shared maps by the machine's clock, which stands still in a"
            + " simulated world: remove the entry by vertx.setTimer");
  }

  static UnsupportedOperationException failureWindow(Duration window) {
    return new UnsupportedOperationException(
        "vertx-circuit-breaker measures its failure window of " + window.toMillis()
            + " ms by the machine's clock, which stands still in a simulated world, so it has also counted"
            + " older failures: set failuresRollingWindow to more than the time that the world runs");
  }

  static RejectedExecutionException blocking() {
    return new RejectedExecutionException(
        "executeBlocking, files and worker verticles need a real thread, which a simulated world"
            + " does not have: use timers and futures of the event loop, or hand the verticle a"
            + " stand-in for the blocking part" + BLOCKING);
  }
}
