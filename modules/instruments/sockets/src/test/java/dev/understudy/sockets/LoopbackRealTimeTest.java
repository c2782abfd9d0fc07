package dev.understudy.sockets;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.SimulationFailure;
import dev.understudy.sim.World;
import dev.understudy.sockets.internal.agent.Agent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import shop.Play;
import shop.Scenario;

/**
 * Runs each {@link Scenario} on loopback and in three worlds, and expects the same outcome of all. A
 * row that is meant to differ is in the table of limits in TESTING.md instead.
 */
@Tag("real-time")
class LoopbackRealTimeTest {
  private static final int SEEDS = 3;
  private static final int MAX_WAIT_SECONDS = 90;
  private static final ExecutorService THREADS = Executors.newFixedThreadPool(4);

  @TempDir
  static Path folder;

  @BeforeAll
  static void createKeyStore() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
        "-keystore",
        keyStore()));
    command.addAll(
        List.of("-genkeypair -keyalg EC -storepass secret -dname CN=server".split(" ", -1)));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
  }

  @AfterAll
  static void endThreads() {
    THREADS.shutdownNow();
  }

  private static String keyStore() {
    return folder.resolve("server.p12").toString();
  }

  /** The loopback runs mostly wait, so they all begin now and overlap with the worlds. */
  @TestFactory
  @Tag("thorough")
  @Tag("later-jdk")
  List<DynamicTest> aWorldBehavesAsLoopbackDoes() {
    Agent.attach(); // a method reference that is linked before this keeps the machine's clock
    List<DynamicTest> tests = new ArrayList<>();
    for (Scenario row : Scenario.all()) {
      CompletableFuture<String> real =
          CompletableFuture.supplyAsync(() -> onLoopback(row), THREADS);
      tests.add(dynamicTest(row.name(), () -> check(row, real)));
    }
    return tests;
  }

  private static void check(Scenario row, CompletableFuture<String> real) {
    Map<String, String> outcomes = new LinkedHashMap<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      outcomes.put("seed " + seed, inWorld(row, seed));
    }
    outcomes.put("loopback", real.join());
    assertThat(outcomes.values()).as("%s: %s", row.name(), outcomes).containsOnly(row.expected());
  }

  private static String onLoopback(Scenario row) {
    Play play = new Play(row, "127.0.0.1", keyStore());
    Vertx server = realVertx();
    Vertx client = realVertx();
    try {
      await(play.startServer(server));
      if (row.restarts()) {
        await(server.close());
        server = realVertx();
        await(play.startServer(server));
      }
      await(play.startClient(client));
      await(play.end());
      return play.outcome();
    } finally {
      Stream.of(client, server).map(Vertx::close).forEach(LoopbackRealTimeTest::await);
    }
  }

  private static String inWorld(Scenario row, int seed) {
    Play play = new Play(row, "server", keyStore());
    try (World world = World.fromSeed(seed)) {
      play.allowBlockingCode = world::allowBlockingCode;
      SimulatedNode server = world.node("server");
      server.run(play::startServer);
      if (row.restarts()) {
        server.kill();
        world.await(server.restarting());
      }
      world.node("client").run(play::startClient);
      world.await(play.end());
      return play.outcome();
    } catch (SimulationFailure failure) {
      return play.outcome() + " and " + failure;
    }
  }

  private static Vertx realVertx() {
    return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  }

  /** A part that never ends shows in the outcome, so a timeout is no error here. */
  private static void await(Future<?> step) {
    step.toCompletionStage()
        .toCompletableFuture()
        .completeOnTimeout(null, MAX_WAIT_SECONDS, SECONDS)
        .join();
  }
}
