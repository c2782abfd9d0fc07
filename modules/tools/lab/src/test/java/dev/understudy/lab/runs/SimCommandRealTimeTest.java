package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("real-time")
class SimCommandRealTimeTest extends InEmptyProject {
  @Test
  @DisplayName("With --local the nodes run on event loops, and the answer names no seed")
  void onEventLoops() throws IOException {
    Scenario where = new Scenario("where", "-", cluster -> {
      cluster.start(FencedStorage::new, "athens").crash("athens");
      cluster.restart("athens");
      Thread thread = cluster.read("athens", FencedStorage.class, node -> Thread.currentThread());
      return new Verdict(true, thread.getName());
    });
    assertThat(lab.call(List.of(where), "sim", "where", "--local").out())
        .contains("where holds: vert.x-eventloop", "real seconds", "classes: FencedStorage")
        .doesNotContain("seed");
    JsonNode json =
        lab.call(List.of(where), "sim", "where", "--local", "--json").json();
    assertThat(json.path("realSeconds").asDouble()).isPositive();
    assertThat(json.has("seed")).isFalse();
  }

  @Test
  @DisplayName("A wait that is in vain exits with 1, and names the machine as a possible cause")
  void inVain() {
    Scenario late = new Scenario("late", "-", cluster -> {
      cluster.runUntil("it snows", () -> false, Duration.ZERO);
      return new Verdict(true, "snow");
    });
    var result = lab.call(List.of(late), "sim", "late", "--local");
    assertThat(result.out()).contains("DOES NOT HOLD", "it snows", "busy machine");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }
}
