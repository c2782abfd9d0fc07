package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.on;
import static dev.understudy.sockets.Stage.serveName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Dice;

/** What a failing test shows of its causes. */
class ReportTest {
  @WorldTest(seeds = 1)
  @DisplayName("Faults of the network are among the events")
  void network(World world) {
    serveName(world, "rome");
    ask(world, "rome");
    world.network().isolate("rome");
    world.network().cut("rome", "paris");
    world.network().partition(List.of(List.of("rome"), List.of("paris", "outside")));
    world.network().loss(0.5);
    world.runFor(Duration.ofSeconds(1));
    world.network().heal();
    assertThat(world.http().last(8))
        .containsSubsequence(
            "partition begins: rome is cut off",
            "cut begins: from rome to paris",
            "partition begins: rome | paris outside",
            "loss begins",
            "partition ends",
            "loss ends");
    assertThat(world.http().svg()).contains("from rome to paris");
  }

  @WorldTest(seeds = 1)
  @DisplayName("The exception behind a router's 500 is among the events")
  void exception(World world) {
    on(world, "rome", vertx -> {
      Router router = Router.router(vertx).errorHandler(500, call -> call.end("sorry"));
      router.get().handler(call -> call.end("toy " + Integer.parseInt("bear")));
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    ask(world, "rome");
    assertThat(world.http().last(3)).contains("500: java.lang.NumberFormatException", "bear");
  }

  @Tag("thorough")
  @Test
  @DisplayName("A search folds the events before the first fault")
  void fromTheFault() {
    AtomicInteger failed = new AtomicInteger();
    String text = WorldChaos.of(world -> {
          failed.set(0);
          world.node("rome").run(vertx -> Stage.answering(vertx, "rome").listen(80));
          return world
              .node("paris")
              .run(vertx -> Future.succeededFuture(vertx.setPeriodic(
                  50,
                  tick -> Stage.get(vertx, "rome").onFailure(cause -> failed.incrementAndGet()))));
        })
        .faults("rome")
        .only(WorldChaos.Mishap.KILL)
        .always("no request fails", timer -> failed.get() == 0)
        .search(1)
        .text();
    assertThat(text).contains("FAULT");
    assertThat(text.substring(0, text.indexOf("FAULT")).lines().filter(it -> it.contains(" /")))
        .hasSizeBetween(1, 8);
  }

  @Test
  @DisplayName("A finding that does not repeat is named, with the place where its runs differ")
  void notRepeatable() {
    AtomicInteger runs = new AtomicInteger();
    WorldChaos<Integer> search = WorldChaos.of(world -> {
          world.node("rome").deploy(new Dice());
          ask(world, "rome");
          return runs.incrementAndGet();
        })
        .always("it is not the first run", run -> run > 1);
    assertThatThrownBy(() -> search.search(1).assertKept())
        .hasMessageContainingAll(
            "it is not the first run", "'rome' writes to 'paris'", "a field of a verticle");
  }

  @WorldTest(seeds = 2)
  @DisplayName("A report tells the connects, messages, closes and resets of plain TCP")
  void tcp(World world) {
    NetSocket socket =
        Stage.connected(world, server -> server.handler(bytes -> server.end(Buffer.buffer("OK"))));
    socket.write("SET toy\0\r\n");
    world.runFor(Duration.ofSeconds(1));
    NetSocket second = on(world, "paris", vertx -> vertx.createNetClient().connect(80, "rome"));
    world.node("rome").crash();
    Stage.in(world, "rome", vertx -> second.exceptionHandler(reset -> {}).write("GET toy"));
    world.runFor(Duration.ofSeconds(1));
    assertThat(world.http().report())
        .containsSubsequence(
            "[1] connects to rome:80",
            "[1] -> rome  'SET toy\\x00'",
            "[1] -> paris  'OK'",
            "[1] closes its connection to paris",
            "[2] -> rome  'GET toy'  (lost",
            "[2] loses its connection to rome: Connection reset");
  }

  @WorldTest(seeds = 2)
  @DisplayName("It tells the frames of a WebSocket, and its close")
  void webSocket(World world) {
    on(
        world,
        "rome",
        vertx -> vertx
            .createHttpServer()
            .webSocketHandler(socket -> socket.textMessageHandler(text -> socket
                .writeTextMessage(text.repeat(500))
                .onComplete(sent -> socket.close((short) 4001))))
            .listen(80));
    on(
        world,
        "paris",
        vertx -> vertx
            .createWebSocketClient()
            .connect(80, "rome", "/")
            .compose(socket -> socket.writeTextMessage("bear")));
    world.runFor(Duration.ofSeconds(1));
    assertThat(world.http().report())
        .containsSubsequence(
            "-> rome  'bear'",
            "-> paris  'bearbear",
            "WebSocket close 4001",
            "closes its connection")
        .doesNotContain("never got an answer");
  }

  @WorldTest(seeds = 1)
  @DisplayName("A young request counts as unanswered once its connection has closed")
  void cutOff(World world) {
    Stage.serve(world, "rome", request -> {});
    Stage.get(world.vertx(), "rome");
    world.runFor(Duration.ofMillis(20));
    assertThat(world.http().report()).doesNotContain("never got an answer");
    world.node("rome").kill();
    assertThat(world.http().report()).contains("never got an answer");
  }

  @WorldTest(seeds = 1)
  @DisplayName("An address that no node has points to the page on databases")
  void noSuchNode(World world) {
    for (String host : List.of("localhost", "10.0.9.9", "db.example")) {
      assertThat(ask(world, host)).contains("simulated", "A service with a database", "TESTING.md");
    }
  }
}
