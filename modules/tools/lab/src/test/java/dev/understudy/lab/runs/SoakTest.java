package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.replica.AcknowledgesAlone;
import dev.understudy.zoo.replica.IgnoresTheWish;
import dev.understudy.zoo.replica.chaos.ReplicaSubject;
import dev.understudy.zoo.soak.Soak;
import dev.understudy.zoo.soak.SoakFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SoakTest extends InEmptyProject {
  private SoakFigures soak(List<Subject> subjects, List<Scenario> scenarios, int worlds)
      throws InterruptedException {
    return soak(subjects, scenarios, figures -> figures.worlds() < worlds);
  }

  private SoakFigures soak(
      List<Subject> subjects, List<Scenario> scenarios, Predicate<SoakFigures> mayGoOn)
      throws InterruptedException {
    Soak soak =
        new Soak(subjects, scenarios, failure -> SoakCommand.keep(failure, folder), line -> {}, 1);
    soak.run(() -> mayGoOn.test(soak.figures()));
    return soak.figures();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Sound subjects and scenarios hold, and the figures say how much was run")
  void holds() throws InterruptedException {
    int worlds =
        2 * (Lessons.subjects().size() + 2) + 1; // of two seeds, and the first of the third
    SoakFigures figures = soak(Lessons.subjects(), Lessons.scenarios().subList(0, 2), worlds);
    assertThat(figures.failures()).isEmpty();
    String text = figures.text(Duration.ofSeconds(2));
    assertThat(text)
        .contains("seeds      2 complete, from 1 on", "worlds     " + worlds + ", " + worlds / 2.0)
        .contains("replication-quorum: ", "a write is acknowledged ");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A broken twin is caught, made small and kept as a file that replays")
  void keepsWhatFails() throws IOException, InterruptedException {
    Subject twin = new ReplicaSubject(
        "replication-quorum", Mode.QUORUM, AcknowledgesAlone::new, Operator::new);
    SoakFigures figures =
        soak(List.of(twin), List.of(), so -> so.failures().isEmpty() && so.worlds() < 60);
    assertThat(figures.failures())
        .hasSize(1); // each one more takes hundreds of runs to be made small
    assertThat(figures.failures()).isNotEmpty();
    String report = figures.failures().get(0);
    assertThat(report)
        .containsPattern("^R[12] what (was|is) acknowledged")
        .contains("  replay   ./lab replay ");
    Path kept = Path.of(report.replaceAll("(?s).*./lab replay (\\S+).*", "$1"));
    assertThat(kept).isRegularFile().hasParent(folder);
    assertThat(Files.readString(kept)).contains("understudy-schedule-1");
    assertThat(Path.of(kept.toString().replace(".jsonl", ".svg"))).isRegularFile();
    var replayed = lab.call("replay", kept.toString());
    assertThat(replayed.status()).as("the sound replicas hold").isEqualTo(Exit.HOLDS);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Worlds run beside each other, and are told of in the order of their seeds")
  void inOrder() throws InterruptedException {
    Subject twin =
        new ReplicaSubject("replication-async", Mode.ASYNC, IgnoresTheWish::new, Operator::new);
    List<Subject> subjects = List.of(twin, new ReplicaSubject(Mode.QUORUM));
    SoakFigures figures = soak(subjects, List.of(), 41);
    assertThat(figures.failures()).hasSizeGreaterThan(1);
    Duration wall = Duration.ofSeconds(1);
    assertThat(soak(subjects, List.of(), 41).text(wall)).isEqualTo(figures.text(wall));
    assertThat(figures.completeSeeds()).isEqualTo(20);
  }

  @Test
  @DisplayName("A scenario that does not hold is told with the command that plays it again")
  void tellsScenario() throws InterruptedException {
    Scenario odd = new Scenario(
        "odd", "-", cluster -> new Verdict(cluster.trace().seed() % 2 == 0, "an odd seed"));
    SoakFigures figures = soak(List.of(), List.of(odd), 4);
    assertThat(figures.failures()).hasSize(2);
    assertThat(figures.failures().get(1)).contains("./lab sim odd --seed 3");
  }

  @Test
  @DisplayName("The command prints its figures, as text and as JSON")
  void command() throws IOException {
    var text = lab.call("soak", "replication-quorum", "--minutes", "0.001", "--seed", "5");
    assertThat(text.status()).as(text.out()).isEqualTo(Exit.HOLDS);
    assertThat(text.err()).contains("soak: from seed 5 on");
    assertThat(text.lastLine()).startsWith("holds: ");
    var json = lab.call("soak", "replication-quorum", "--minutes", "0.001", "--json");
    JsonNode object = json.json();
    assertThat(object.path("schema").asString()).isEqualTo("understudy-soak-1");
    assertThat(object.path("worlds").asLong()).isPositive();
    assertThat(object.path("holds").asBoolean()).isTrue();
  }

  @Test
  @DisplayName("So many seeds of some subjects and scenarios, and no world more")
  void someSeeds() throws IOException {
    String scenario = Lessons.scenarios().get(0).name();
    var json =
        lab.call("soak", "replication-quorum", scenario, "--seeds", "3", "--seed", "7", "--json");
    assertThat(json.status()).as(json.err()).isEqualTo(Exit.HOLDS);
    JsonNode object = json.json();
    assertThat(object.path("seeds").asLong()).isEqualTo(3);
    assertThat(object.path("worlds").asLong()).isEqualTo(6);
    assertThat(lab.call("soak", "--list").out().lines()).contains("replication-quorum", scenario);
  }
}
