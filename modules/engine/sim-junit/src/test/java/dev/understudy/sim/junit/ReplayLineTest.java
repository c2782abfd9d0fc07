package dev.understudy.sim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.World;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets system properties that every @WorldTest reads")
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
  void clearProperty() {
    System.clearProperty(SEED);
  }

  private static List<String> failures() {
    return WorldExtensionTest.failures(WorldExtensionTest.run(ExpectsTheMessageFirst.class));
  }

  @Test
  @DisplayName("A seed has the same run alone and among many, also with the suffix of 1.6.0")
  void aloneAndAmongMany() {
    String failure = failures().get(0);
    String seed = failure.replaceFirst("(?s).*replay: -Dunderstudy.seed=(\\d+).*", "$1");
    for (String suffix : List.of("", "-seeded", "-seeded_v2_KILL.0.0.1.1")) {
      System.setProperty(SEED, seed + suffix);
      assertThat(failures()).as(suffix).containsExactly(failure);
    }
  }
}
