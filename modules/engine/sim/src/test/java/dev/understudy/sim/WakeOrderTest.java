package dev.understudy.sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The node notes its timers as letters, and the messages of another node as digits. */
class WakeOrderTest {
  enum Stall {
    NONE,
    PAUSE,
    SLOW,
    OVERLOAD
  }

  private final StringBuilder seen = new StringBuilder();
  private final List<Object> dropped = new ArrayList<>();
  private World world;

  @ParameterizedTest
  @EnumSource(names = {"PAUSE", "SLOW", "OVERLOAD"})
  @DisplayName("Overdue timers run before, among or after the messages, and both keep their order")
  void everyMerge(Stall stall) {
    assertThat(orders(WakeOrder.SEEDED, stall, this::twoTimers))
        .containsExactlyInAnyOrder("ab12", "a1b2", "a12b", "1ab2", "1a2b", "12ab");
    assertThat(orders(WakeOrder.MESSAGES_FIRST, stall, this::twoTimers)).containsExactly("12ab");
  }

  @Test
  @DisplayName("A node that is neither paused nor busy keeps the order of time")
  void withoutFault() {
    assertThat(orders(WakeOrder.SEEDED, Stall.NONE, this::twoTimers)).containsExactly("ab12");
    assertThat(world.hasTimerOvertaken()).isFalse();
  }

  @Test
  @DisplayName("The world knows whether a timer has overtaken a message")
  void overtaken() {
    for (int seed = 1; seed <= 20; seed++) {
      String order = play(seed, WakeOrder.SEEDED, Stall.PAUSE, this::twoTimers);
      assertThat(world.hasTimerOvertaken()).as(order).isEqualTo(!order.equals("12ab"));
    }
  }

  @Test
  @DisplayName("The task that a timer causes also runs ahead of the messages that it has overtaken")
  void followUp() {
    Consumer<Vertx> timer = vertx -> vertx.setTimer(1200, id -> {
      seen.append('a');
      vertx.runOnContext(next -> seen.append('b'));
    });
    assertThat(orders(WakeOrder.SEEDED, Stall.PAUSE, timer))
        .containsExactlyInAnyOrder("ab12", "1ab2", "12ab");
  }

  @Test
  @DisplayName("A periodic timer makes up for its missed ticks only after the messages")
  void periodic() {
    Consumer<Vertx> timer = vertx -> vertx.setPeriodic(1200, 100, id -> {
      if (seen.append('a').length() >= 5) {
        vertx.cancelTimer(id);
      }
    });
    assertThat(orders(WakeOrder.SEEDED, Stall.PAUSE, timer))
        .containsExactlyInAnyOrder("a12aa", "1a2aa", "12aaa");
  }

  @Test
  @DisplayName("An endless chain of tasks does not starve the messages")
  void noStarvation() {
    Consumer<Vertx> timer = vertx -> vertx.setTimer(1200, id -> spinUntilBothArrive(vertx));
    assertThat(orders(WakeOrder.SEEDED, Stall.PAUSE, timer)).containsExactly("12");
  }

  @Test
  @DisplayName("A crash in the timer reports the overtaken messages as lost")
  void crash() {
    Consumer<Vertx> timer = vertx -> vertx.setTimer(1200, id -> {
      world.node("rome").crash();
      seen.append(dropped);
    });
    assertThat(orders(WakeOrder.SEEDED, Stall.PAUSE, timer))
        .containsExactlyInAnyOrder("[1, 2]", "1[2]", "12[]");
  }

  private void twoTimers(Vertx vertx) {
    vertx.setTimer(1200, id -> seen.append('a'));
    vertx.setTimer(1300, id -> seen.append('b'));
  }

  private void spinUntilBothArrive(Vertx vertx) {
    if (seen.length() < 2) {
      vertx.runOnContext(next -> spinUntilBothArrive(vertx));
    }
  }

  private Set<String> orders(WakeOrder order, Stall stall, Consumer<Vertx> timers) {
    Set<String> orders = new TreeSet<>();
    for (int seed = 1; seed <= 100; seed++) {
      orders.add(play(seed, order, stall, timers));
    }
    return orders;
  }

  /** Rome stalls from 1000 to 1800 ms. The messages are sent at 1400 and 1500 ms. */
  private String play(long seed, WakeOrder order, Stall stall, Consumer<Vertx> timers) {
    seen.setLength(0);
    dropped.clear();
    try (World opened = World.fromSeed(seed).wakeOrder(order)) {
      world = opened;
      world.onDrop((from, to, body, reason) -> dropped.add(body));
      Vertx vertx = world.vertx();
      SimulatedNode rome = world.node("rome");
      rome.deploy(context -> {
        timers.accept(vertx);
        vertx.setTimer(1000, id -> {
          if (stall == Stall.PAUSE) {
            rome.pause();
          }
        });
        return vertx.eventBus().consumer("rome", it -> seen.append(it.body())).completion();
      });
      world.node("paris").deploy(context -> {
        vertx.setTimer(1400, id -> vertx.eventBus().send("rome", 1));
        vertx.setTimer(1500, id -> vertx.eventBus().send("rome", 2));
        return Future.succeededFuture();
      });
      world.runFor(ofMillis(1));
      if (stall == Stall.SLOW) {
        rome.slow(ofMillis(800));
      } else if (stall == Stall.OVERLOAD) {
        rome.overload(1, ofMillis(800));
      }
      world.at(ofMillis(1800), rome::resume);
      world.runFor(ofSeconds(10));
      return seen.toString();
    }
  }
}
