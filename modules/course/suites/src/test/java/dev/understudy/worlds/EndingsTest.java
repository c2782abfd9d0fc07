package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.Display;
import dev.understudy.display.Live;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.PowerSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A picture says why a node has ended, whether it has seen that or is made later. */
class EndingsTest {
  private static final Duration MOMENT = Duration.ofMillis(10);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String STONITH = "STONITH: a is switched off";

  record Act() {}

  record Fail() {}

  /** Uses the words of the power switch and of the engine. */
  final class Mimic extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Act.class, (operator, act) -> {
            trace("stops: for lunch");
            setTimer("switch off a", MOMENT, () -> cluster.crash("a"));
          })
          .on(Fail.class, (operator, fail) -> {
            throw new UncheckedIOException("the disk is gone", new IOException());
          });
    }
  }

  private Cluster cluster;
  private Live live;

  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @BeforeEach
  void start() {
    cluster = newCluster().start(Mimic::new, "a", "b");
    live = Display.live(cluster, "");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<BiConsumer<Cluster, String>> outlets() {
    return Stream.of(
        Cluster::crash,
        Cluster::powerOff,
        (cluster, name) -> cluster.reboot(name, LONG),
        (cluster, name) -> cluster.begin(new Fault.PowerOff(name)));
  }

  @ParameterizedTest
  @MethodSource("outlets")
  @DisplayName("Every outlet is STONITH, and its paused victim does not wake up first")
  void outlet(BiConsumer<Cluster, String> outlet) {
    cluster.pause("a");
    order("a", new PowerSwitch(MOMENT, name -> outlet.accept(cluster, name)));
    awaitEnd("a");
    assertThat(pictures())
        .allSatisfy(text -> assertThat(text)
            .containsOnlyOnce(STONITH)
            .contains("a: down, switched off")
            .doesNotContain("crash", "the pause ends"));
  }

  @ParameterizedTest
  @MethodSource("outlets")
  @DisplayName("A miswired switch is blamed for its victim, and not for what a listener does")
  void miswired(BiConsumer<Cluster, String> outlet) {
    cluster.listen(event -> {
      if (event instanceof TraceEvent.FaultBegan && event.where().equals("a")) {
        cluster.begin(new Fault.Crash("b", null));
      }
    });
    order("b", new PowerSwitch(MOMENT, name -> outlet.accept(cluster, "a")));
    awaitEnd("a");
    assertThat(pictures()).allSatisfy(text -> assertThat(text).contains(STONITH, "crash: b"));
  }

  @Test
  @DisplayName("A crash is no STONITH, even while a broken switch keeps trying")
  void brokenSwitch() {
    AtomicBoolean hasTried = new AtomicBoolean();
    order("a", PowerSwitch.checking(MOMENT, name -> {
      hasTried.set(true);
      return false;
    }));
    cluster.runUntil(hasTried::get, LONG);
    cluster.crash("a");
    assertThat(pictures()).allSatisfy(text -> assertThat(text).contains("crash: a"));
  }

  @Test
  @DisplayName("The name of a user's timer makes no STONITH")
  void timer() {
    cluster.tell("operator", "b", new Act());
    awaitEnd("a");
    assertThat(pictures()).allSatisfy(text -> assertThat(text).contains("crash: a"));
  }

  @Test
  @DisplayName("A node is down if it has stopped by itself, and not if it only says so")
  void ownStop() {
    cluster.tell("operator", "b", new Act());
    awaitEnd("a");
    assertThat(pictures()).allSatisfy(text -> assertThat(text).contains("b: up"));
    cluster.tell("operator", "b", new Fail());
    cluster.runUntil(() -> live.text().contains("b: down"), LONG);
    assertThat(pictures())
        .allSatisfy(text -> assertThat(text).contains("b: down", "b stops: the disk is gone"));
  }

  @Test
  @DisplayName("A pause that ends 10 ms before a crash has ended")
  void resumeThenCrash() {
    cluster.pause("a");
    cluster.runFor(MOMENT);
    cluster.resume("a");
    cluster.runFor(MOMENT);
    cluster.crash("a");
    assertThat(pictures())
        .allSatisfy(text -> assertThat(text).containsSubsequence("the pause ends", "crash: a"));
  }

  @Test
  @DisplayName("A slow and paused node that crashes recovers from neither")
  void slowThenCrash() {
    cluster.pause("a");
    cluster.slow("a", MOMENT);
    cluster.runFor(MOMENT);
    cluster.crash("a");
    assertThat(pictures()).allSatisfy(text -> assertThat(text).doesNotContain(" ends"));
  }

  private void order(String machine, PowerSwitch power) {
    cluster.attach(() -> power, "power");
    cluster.tell("operator", "power", new Fence.Stop(machine, 2));
  }

  private void awaitEnd(String name) {
    cluster.runUntil(() -> !cluster.isRunning(name), LONG);
  }

  private List<String> pictures() {
    return List.of(live.text(), Display.live(cluster, "").text());
  }
}
