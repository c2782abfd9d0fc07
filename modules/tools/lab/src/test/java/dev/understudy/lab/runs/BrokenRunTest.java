package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.zoo.Lessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class BrokenRunTest extends InEmptyProject {
  private static Verdict end(Cluster cluster, String how) {
    switch (how) {
      case "invariant" -> throw new InvariantBroken("X1 never", "once\nand twice");
      case "wait" -> cluster.runUntil("it snows", () -> false, Duration.ofMillis(1));
      case "exception" -> throw new IllegalArgumentException("odd");
      case "assertion" -> throw new AssertionError("odd");
      default -> {}
    }
    return new Verdict(false, "two of three");
  }

  /** A long story whose end is far from its fault. */
  private static List<Scenario> ending(String how) {
    return List.of(new Scenario("bad", "-", cluster -> {
      Lessons.scenario("quorum-failover").story().play(cluster);
      cluster.runFor(Duration.ofSeconds(20));
      cluster.note("cyrene", "last words");
      return end(cluster, how);
    }));
  }

  @Tag("thorough")
  @ParameterizedTest(name = "{0}")
  @DisplayName("A run that broke its promise or threw is traced, and drawn at its end")
  @CsvSource({
    "verdict, 1, DOES NOT HOLD",
    "invariant, 1, DOES NOT HOLD",
    "wait, 70, ENDED IN AN ERROR",
    "exception, 70, ENDED IN AN ERROR",
    "assertion, 70, ENDED IN AN ERROR"
  })
  void tracedAndDrawn(String how, int status, String outcome) throws IOException {
    Path drawn = folder.resolve("sim.svg");
    Result sim = lab.call(ending(how), "sim", "bad", "--trace", "--svg", drawn.toString());
    assertThat(sim.status()).isEqualTo(status);
    assertThat(sim.out()).contains("crash begins: athens", "last words");
    assertThat(sim.lastLine()).startsWith("bad " + outcome + ": ");
    assertThat(Files.readString(drawn))
        .contains("bad, seed 1: " + outcome, "last words")
        .doesNotContain("events later");

    Path viewed = folder.resolve("view.svg");
    Result view = lab.call(ending(how), "view", "bad", "--out", viewed.toString());
    assertThat(view.status()).isEqualTo(status);
    assertThat(viewed).hasSameTextualContentAs(drawn);
  }

  @Test
  @DisplayName("An error of the scenario has a trace in JSON, and no verdict")
  void errorInJson() throws IOException {
    JsonNode json =
        lab.call(ending("exception"), "sim", "bad", "--trace", "--json").json();
    assertThat(json.has("holds")).isFalse();
    assertThat(json.path("error").asString()).endsWith("odd");
    assertThat(json.path("trace")).isNotEmpty();
  }

  @Test
  @DisplayName("A run that broke before its first event is drawn too")
  void empty() {
    List<Scenario> bad = List.of(new Scenario("bad", "-", cluster -> end(cluster, "invariant")));
    for (String file : List.of("x.svg", "x.html", "x.log", "x.jsonl")) {
      assertThat(lab.call(bad, "view", "bad", "--out", folder + "/" + file).status())
          .isOne();
      assertThat(folder.resolve(file)).isNotEmptyFile();
    }
  }
}
