package dev.understudy.sim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.WakeOrder;
import dev.understudy.sim.World;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets system properties that every world reads")
class ReplayLineTest {
  private static final String SEED = "understudy.seed";

  static class ExpectsTheMessageFirst {
    @WorldTest(seeds = 10)
    void wakes(World world) {
      List<String> seen = new ArrayList<>();
      Vertx vertx = world.vertx();
      world.node("rome").deploy(context -> {
        vertx.setTimer(100, id -> seen.add("timer"));
        return vertx.eventBus().consumer("rome", it -> seen.add("message")).completion();
      });
      world.node("rome").pause();
      vertx.eventBus().send("rome", "news");
      world.runFor(Duration.ofSeconds(1));
      world.node("rome").resume();
      world.runUntilIdle();
      assertThat(seen).containsExactly("message", "timer");
    }
  }

  @AfterEach
  void clearProperties() {
    System.clearProperty(SEED);
    System.clearProperty(WakeOrder.PROPERTY);
  }

  private static List<String> failures() {
    return WorldExtensionTest.failures(WorldExtensionTest.run(ExpectsTheMessageFirst.class));
  }

  @Test
  @DisplayName("A replay line records the wake order, and a number alone puts the messages first")
  void recordsTheOrder() {
    String failure = failures().get(0);
    String seed = failure.replaceFirst("(?s).*replay: -Dunderstudy.seed=(\\S+).*", "$1");
    System.setProperty(SEED, seed);
    assertThat(failures()).containsExactly(failure);

    System.setProperty(SEED, seed.replace("-seeded", ""));
    assertThat(failures()).isEmpty();

    System.setProperty(WakeOrder.PROPERTY, "seeded");
    assertThat(failures()).containsExactly(failure);
  }

  @Test
  @DisplayName("One property puts the messages first in all worlds, and a wrong value is refused")
  void oneSetting() {
    System.setProperty(WakeOrder.PROPERTY, "messages-first");
    assertThat(failures()).isEmpty();

    System.setProperty(WakeOrder.PROPERTY, "old");
    assertThatThrownBy(() -> World.fromSeed(1))
        .hasMessage("-Dunderstudy.wakeOrder is 'old': give seeded or messages-first");
  }
}
