package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.answering;
import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.failure;
import static dev.understudy.sockets.Stage.get;
import static dev.understudy.sockets.Stage.on;
import static dev.understudy.sockets.Stage.serveName;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.http.HttpServer;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

class HostsTest {
  @WorldTest(seeds = 2)
  @DisplayName("Two nodes listen on one port, and localhost is closed to other nodes")
  void ports(World world) {
    serveName(world, "oslo");
    on(world, "rome", vertx -> answering(vertx, "rome").listen(80, "localhost"));
    assertThat(ask(world, "oslo")).isEqualTo("oslo");
    assertThat(ask(world, "10.0.0.1")).isEqualTo("oslo");
    assertThat(ask(world, "rome")).contains("refused");
    assertThat(Stage.<String>on(world, "rome", vertx -> get(vertx, "localhost")))
        .isEqualTo("rome");
    assertThat(Stage.<String>on(world, "oslo", vertx -> get(vertx, "127.0.0.1")))
        .isEqualTo("oslo");
  }

  @WorldTest(seeds = 2)
  @DisplayName(
      "The servers of one node share a port until the last one is closed, even by the test")
  void instances(World world) {
    HttpServer first = on(world, "rome", vertx -> answering(vertx, "a").listen(80));
    HttpServer second = on(world, "rome", vertx -> answering(vertx, "b").listen(80));
    assertThat(ask(world, "rome") + ask(world, "rome")).isEqualTo("ab");
    world.await(first.close());
    assertThat(ask(world, "rome") + ask(world, "rome")).isEqualTo("bb");
    world.await(second.close());
    assertThat(ask(world, "rome")).contains("refused");
    serveName(world, "rome");
    assertThat(ask(world, "rome")).isEqualTo("rome");
  }

  @WorldTest(seeds = 2)
  @DisplayName("An undeploy frees the port of its node only")
  void undeploy(World world) {
    serveName(world, "oslo");
    String id =
        world.node("rome").deploy(context -> answering(context.owner(), "old").listen(80));
    world.await(world.vertx().undeploy(id));
    assertThat(ask(world, "rome")).contains("refused");
    assertThat(ask(world, "oslo")).isEqualTo("oslo");
  }

  @WorldTest(seeds = 1)
  @DisplayName("A name or an address that no node has fails at once")
  void unknown(World world) {
    assertThat(ask(world, "lima")).contains("no node 'lima'", "world.dns");
    assertThat(ask(world, "10.0.9.9")).contains("no simulated node has this address");
  }

  @WorldTest(seeds = 2)
  @DisplayName("A name moves for a client when its time to live has passed, or the client restarts")
  void timeToLive(World world) {
    serveName(world, "rome");
    serveName(world, "oslo");
    world.dns("shop.example", ofSeconds(30), "rome");
    assertThat(ask(world, "shop.example")).isEqualTo("rome");
    world.dns("shop.example", ofSeconds(30), "oslo");
    world.runFor(ofSeconds(29));
    assertThat(ask(world, "SHOP.example")).isEqualTo("rome");
    assertThat(Stage.<String>on(world, "lima", vertx -> get(vertx, "shop.example")))
        .isEqualTo("oslo");
    world.runFor(ofSeconds(1));
    assertThat(ask(world, "shop.example")).isEqualTo("oslo");
    world.dns("shop.example", ofSeconds(30));
    world.node("paris").kill();
    assertThat(ask(world, "shop.example")).contains("no node");
  }

  @WorldTest(seeds = 1)
  @DisplayName("A record for a missing node, or with a node's own name, is refused")
  void wrongRecords(World world) {
    world.node("rome");
    assertThatThrownBy(() -> world.dns("shop", ofSeconds(1), "lima"))
        .hasMessageContaining("no node 'lima'");
    assertThatThrownBy(() -> world.dns("rome", ofSeconds(1), "rome"))
        .hasMessageContaining("cannot move");
    assertThatThrownBy(() -> world.dns("shop", ofSeconds(-1), "rome"))
        .hasMessageContaining("from 0 up");
  }

  @WorldTest(seeds = 2)
  @DisplayName("The test itself can be a client")
  void fromTheTest(World world) {
    serveName(world, "rome");
    assertThat(world.await(get(world.vertx(), "rome"))).isEqualTo("rome");
  }

  @WorldTest(seeds = 1)
  @DisplayName("UDP is refused")
  void udp(World world) {
    assertThat(failure(world, "rome", vertx -> vertx.createDatagramSocket().listen(0, "localhost")))
        .contains("no UDP sockets");
  }

  @WorldTest(seeds = 1)
  @DisplayName("A local map belongs to one process and ends with it, unless the test made it")
  void localMaps(World world) {
    world.vertx().sharedData().getLocalMap("settings").put("visits", 10);
    assertThat(List.of(visit(world, "rome"), visit(world, "rome"), visit(world, "paris")))
        .containsExactly(1, 2, 1);
    world.node("rome").kill();
    assertThat(visit(world, "rome")).isEqualTo(1);
    assertThat(world.vertx().sharedData().getLocalMap("sessions").get("visits")).isEqualTo(1);
    assertThat(count(world, "rome", "settings")).isEqualTo(11);
    assertThat(count(world, "paris", "settings")).isEqualTo(12);
  }

  private static int visit(World world, String node) {
    return count(world, node, "sessions");
  }

  private static int count(World world, String node, String map) {
    return Stage.<Integer>in(
        world,
        node,
        vertx ->
            vertx.sharedData().<String, Integer>getLocalMap(map).merge("visits", 1, Integer::sum));
  }
}
