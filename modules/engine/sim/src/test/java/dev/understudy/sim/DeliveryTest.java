package dev.understudy.sim;

import static dev.understudy.sim.Disturbance.Traffic.way;
import static dev.understudy.sim.WorldTest.verticle;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.Disturbance.Traffic;
import io.vertx.core.MultiMap;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * All messages pass the same network, whether they are sent or published, to one receiver or
 * several.
 */
class DeliveryTest {
  @AutoClose
  private final World world = World.fromSeed(11);

  private final List<Object> got = new ArrayList<>();
  private final List<String> drops = new ArrayList<>();

  private VerticleBase listener(String address) {
    return verticle(vertx -> vertx.eventBus().consumer(address, m -> got.add(m.body())));
  }

  private void noteDrops() {
    world.onDrop(
        (from, to, body, reason) -> drops.add(from + ">" + to + " " + body + " " + reason));
  }

  @Test
  @DisplayName("A link preserves the order of published and sent messages")
  void order() {
    world.network().latency(ofMillis(1), ofMillis(20));
    world.node("byzantium").deploy(listener("b"));
    world.node("athens").deploy(verticle(vertx -> {
      for (int i = 0; i < 20; i += 2) {
        vertx.eventBus().publish("b", i);
        vertx.eventBus().send("b", i + 1);
      }
    }));
    world.runUntilIdle();
    assertThat(got).hasSize(20).isSortedAccordingTo((a, b) -> (int) a - (int) b);
  }

  @Test
  @DisplayName(
      "When a delay ends, the delayed messages arrive at once, in order, with their duplicates")
  void delayEnds() {
    world.node("athens").deploy(listener("a"));
    world.network().duplication(1);
    Disturbance late = new Disturbance.Delay(Traffic.ALL, ofSeconds(5), ofSeconds(9), 0);
    world.network().begin(late);
    world.node("rome").deploy(sender("a", 0, 5));
    world.runFor(ofSeconds(1));
    assertThat(got).isEmpty();
    world.network().end(late);
    world.node("rome").deploy(sender("a", 5, 10));
    world.runFor(ofMillis(5));
    assertThat(got).hasSize(20).isSorted();
    world.runFor(ofSeconds(20));
    assertThat(got).hasSize(20);
  }

  @Test
  @DisplayName("When one of two delays ends, the other one still delays its messages")
  void otherDelay() {
    world.node("athens").deploy(listener("a"));
    world.node("byzantium").deploy(listener("b"));
    Disturbance toAthens =
        new Disturbance.Delay(way("rome", "athens"), ofSeconds(1), ofSeconds(1), 0);
    world.network().begin(toAthens);
    world
        .network()
        .begin(new Disturbance.Delay(Traffic.of("byzantium"), ofSeconds(1), ofSeconds(1), 0));
    world.node("rome").deploy(sender("a", 0, 1));
    world.node("rome").deploy(sender("b", 1, 2));
    world.network().end(toAthens);
    world.runFor(ofMillis(5));
    assertThat(got).containsExactly(0);
    world.runFor(ofSeconds(1));
    assertThat(got).containsExactly(0, 1);
  }

  /** Creates a verticle that sends these numbers, one after the other, when it starts. */
  private static VerticleBase sender(String address, int from, int to) {
    return verticle(
        vertx -> IntStream.range(from, to).forEach(i -> vertx.eventBus().send(address, i)));
  }

  @Test
  @DisplayName("A message arrives as it was sent, even if its sender changes it later")
  void asSent() {
    world
        .node("byzantium")
        .deploy(verticle(vertx -> vertx
            .eventBus()
            .<JsonObject>consumer(
                "b", m -> got.add(m.body().getInteger("n") + m.headers().get("part")))));
    world.node("athens").deploy(verticle(vertx -> {
      JsonObject body = new JsonObject();
      MultiMap headers = MultiMap.caseInsensitiveMultiMap();
      DeliveryOptions options = new DeliveryOptions().setHeaders(headers);
      vertx.eventBus().send("b", body.put("n", 1), options.addHeader("part", "b"));
      headers.set("part", "c");
      vertx.eventBus().send("b", body.put("n", 2), options);
    }));
    world.runUntilIdle();
    assertThat(got).containsExactly("1b", "2c");
  }

  @Test
  @DisplayName("A published message can be duplicated, too, and the duplicate has the same content")
  void duplicates() {
    world.network().duplication(1);
    for (String name : List.of("byzantium", "cyrene")) {
      world
          .node(name)
          .deploy(verticle(vertx -> vertx.eventBus().<JsonObject>consumer("all", m -> {
            got.add(name + m.body().encode() + m.headers().size());
            m.body().put("spoilt", true);
          })));
    }
    world
        .node("athens")
        .deploy(verticle(vertx -> vertx.eventBus().publish("all", new JsonObject())));
    world.runUntilIdle();
    assertThat(got)
        .containsExactlyInAnyOrder("byzantium{}0", "byzantium{}0", "cyrene{}0", "cyrene{}0");
  }

  @Test
  @DisplayName("The duplicate of a message goes to the same one of several receivers")
  void duplicateToOneOfMany() {
    world.network().duplication(1);
    for (String name : List.of("byzantium", "cyrene")) {
      world
          .node(name)
          .deploy(verticle(vertx -> vertx.eventBus().consumer("any", m -> got.add(name))));
    }
    world.node("athens").deploy(verticle(vertx -> vertx.eventBus().send("any", "x")));
    world.runUntilIdle();
    assertThat(got).hasSize(2);
    assertThat(got.get(0)).isEqualTo(got.get(1));
  }

  @Test
  @DisplayName("The latency of a message does not depend on the receiver's clock")
  void receiversClock() {
    world.node("byzantium").deploy(listener("b"));
    world.network().latency(ofMillis(10), ofMillis(10));
    world.node("athens").deploy(verticle(vertx -> vertx.eventBus().publish("b", "x")));
    world.runFor(ofMillis(1));
    world.node("byzantium").jump(ofMinutes(-5));
    world.runFor(ofMillis(10));
    assertThat(got).containsExactly("x");
  }

  @Test
  @DisplayName("A cut affects messages that are sent while it lasts, not those that arrive then")
  void cutAtSending() {
    world.node("byzantium").deploy(listener("b"));
    world
        .node("athens")
        .deploy(verticle(vertx -> vertx.setTimer(5, id -> vertx.eventBus().publish("b", "x"))));
    world.node("byzantium").pause();
    world.network().cut("athens", "byzantium");
    world.runFor(ofSeconds(1));
    world.network().heal();
    world.node("byzantium").resume();
    world.runFor(ofSeconds(1));
    assertThat(got).isEmpty();
  }

  @Test
  @DisplayName("A node that crashes in the middle of a task sends nothing after that")
  void crashInOwnTask() {
    world.node("byzantium").deploy(listener("b"));
    world
        .node("athens")
        .deploy(verticle(vertx -> vertx.setTimer(5, id -> {
          world.node("athens").crash();
          vertx.eventBus().send("b", "sent");
          vertx.eventBus().publish("b", "published");
        })));
    world.runFor(ofSeconds(1));
    assertThat(got).isEmpty();
  }

  @Test
  @DisplayName("Every message lost in a crash is reported, queued ones as well as later ones")
  void drops() {
    noteDrops();
    for (String name : List.of("byzantium", "cyrene")) {
      world.node(name).deploy(listener("all"));
    }
    world.node("byzantium").pause();
    world.node("athens").deploy(verticle(vertx -> {
      vertx.eventBus().publish("all", "queued");
      vertx.setTimer(100, id -> vertx.eventBus().publish("all", "late"));
    }));
    world.runFor(ofMillis(50));
    world.node("byzantium").crash();
    world.runFor(ofMillis(200));
    assertThat(drops)
        .containsExactly("athens>byzantium queued crashed", "athens>byzantium late crashed");
    assertThat(got).containsExactly("queued", "late");
  }
}
