package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("sets system properties that every search and world reads")
class DebuggingTest {
  private final List<Long> played = new ArrayList<>();

  @AfterEach
  void clearProperties() {
    System.clearProperty("understudy.seed");
    System.clearProperty("understudy.logTime");
  }

  private String report() {
    played.clear();
    return WorldChaos.of(world -> {
          played.add(world.seed());
          List<Throwable> failures = new ArrayList<>();
          world.node("rome").run(vertx -> Stage.answering(vertx, "rome").listen(80));
          world
              .node("paris")
              .run(vertx -> Future.succeededFuture(vertx.setPeriodic(
                  500, tick -> Stage.get(vertx, "rome").onFailure(failures::add))));
          return failures;
        })
        .faults("rome")
        .always("no request fails", List::isEmpty)
        .search(12)
        .report();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The option that a report prints plays the shrunk run and no other")
  void replay() {
    String report = report();
    String run = report.substring(report.indexOf("Seed "));
    String code = report.replaceFirst("(?s).*replay: -Dunderstudy.seed=", "");
    long seed = Long.parseLong(code.split("-seeded_", 2)[0]);

    System.setProperty("understudy.seed", code);
    assertThat(report()).endsWith(run);
    assertThat(played).containsExactly(seed);

    System.setProperty("understudy.seed", Long.toString(seed));
    assertThat(report()).endsWith(run);
    assertThat(played).containsOnly(seed);

    System.setProperty("understudy.seed", "1_v2_KILL.7.0.1.1");
    assertThatThrownBy(this::report).hasMessageContaining("give a whole number");
  }

  @Test
  @DisplayName("A line of another format is refused, and a fault that finds no step is no pass")
  void otherLines() {
    System.setProperty("understudy.seed", "1_KILL.0.1udip9k.2.900");
    assertThatThrownBy(this::report).hasMessageContaining("give a whole number");
    System.setProperty("understudy.seed", "1_v2_KILL.0.1udip9k.2.900");
    assertThat(report()).contains("is unknown: only 0 of the 1 faults");
  }

  @ParameterizedTest
  @CsvSource({"_v2_, false", "-seeded_v2_, true"})
  @DisplayName("After a pause, a timer overtakes a message only in a line that names that order")
  void wakeOrder(String marks, boolean overtakes) {
    List<String> seen = new ArrayList<>();
    WorldChaos<?> search = WorldChaos.of(world -> {
      seen.clear();
      Context rome = world.node("rome").run(vertx -> {
        vertx.setTimer(50, timer -> seen.add("timer"));
        return Future.succeededFuture(vertx.getOrCreateContext());
      });
      return world.vertx().setTimer(20, timer -> rome.runOnContext(news -> seen.add("message")));
    });
    List<String> first = new ArrayList<>();
    for (int seed = 1; seed <= 10; seed++) {
      System.setProperty("understudy.seed", seed + marks + "PAUSE.0.0.0.100");
      search.faults("rome").allowingIdle("rome").search(1).assertKept();
      first.add(seen.get(0));
    }
    assertThat(first.contains("timer")).isEqualTo(overtakes);
  }

  @Test
  @DisplayName("One setting adds the virtual time to the name of the thread")
  void logTime() {
    System.setProperty("understudy.logTime", "true");
    try (World world = World.fromSeed(1)) {
      world.runFor(Duration.ofMillis(1203));
      String name = world
          .node("shop")
          .run(vertx -> Future.succeededFuture(Thread.currentThread().getName()));
      assertThat(name).isEqualTo("shop 1.203000 s");
    }
  }
}
