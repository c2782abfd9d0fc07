package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.explorer.Act;
import dev.understudy.explorer.Always;
import dev.understudy.explorer.Report;
import dev.understudy.explorer.Subject;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.zoo.Lessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

class ExploreCommandTest extends InEmptyProject {
  private static final String[] FIELDS = {
    "schema",
    "subject",
    "holds",
    "ending",
    "claim",
    "bounds",
    "faults",
    "depth",
    "states",
    "steps",
    "executed",
    "wallSeconds",
    "statesPerSecond",
    "counterexample",
    "verdict"
  };

  @Test
  @DisplayName("The list has one subject a line, its name first")
  void listsNames() {
    var result = lab.call("explore", "--list");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .containsExactlyElementsOf(
            Lessons.searches().stream().map(Subject::name).toList());
  }

  @Test
  @DisplayName("What keeps its promise says within which bounds, and how many states that are")
  void holds() {
    var result = lab.call("explore", "replication", "--crashes", "1", "--timers", "0");
    assertThat(result.out())
        .startsWith("explore: replication; depth 60, 0 drops, 1 crash, 0 timers\n")
        .contains(" states per second\n");
    assertThat(result.lastLine())
        .isEqualTo("holds: no promise breaks in any state within the bounds");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @DisplayName("Each broken twin is found within the bounds that it has by itself")
  void twins() {
    List<Subject> twins = Lessons.searches().stream()
        .filter(subject -> subject.moral().startsWith("broken twin"))
        .toList();
    assertThat(twins).hasSizeGreaterThanOrEqualTo(3);
    for (Subject subject : twins) {
      var result = lab.call("explore", subject.name());
      assertThat(result.out()).containsPattern("(?m)^  1  \\S");
      assertThat(result.lastLine()).startsWith("DOES NOT HOLD: R");
      assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    }
  }

  @Test
  @DisplayName("The way to a broken promise can be drawn and read event by event")
  void drawn() throws IOException {
    Path svg = folder.resolve("lost.svg");
    var result =
        lab.call("explore", "acknowledges-before-flush", "--svg", svg.toString(), "--trace");
    assertThat(Files.readString(svg)).contains("<svg").contains("byzantium");
    assertThat(result.out()).contains("restarts, incarnation 2");
  }

  @Test
  @DisplayName("JSON has exactly these fields, in one line")
  void json() throws IOException {
    var result = lab.call("explore", "acknowledges-alone", "--json");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode json = result.json();
    assertThat(json.propertyNames()).containsExactly(FIELDS);
    assertThat(json.path("ending").asString()).isEqualTo("broken");
    assertThat(json.path("counterexample")).hasSize(4);
    assertThat(json.path("faults").asInt()).isZero();
  }

  @Test
  @DisplayName("A search that runs out of time has no verdict, and says what it has shown")
  void time() {
    var result =
        lab.call("explore", "replication", "--seconds", "1", "--drops", "9", "--crashes", "9");
    assertThat(result.lastLine())
        .startsWith("unknown: stopped: no promise breaks within ")
        .endsWith("more --seconds");
    assertThat(result.status()).isEqualTo(Exit.UNKNOWN);
  }

  @ParameterizedTest
  @DisplayName("Only a search that has reached its bounds holds, in words, JSON and exit code")
  @CsvSource({"EVERYTHING, holds, 0", "DEPTH, holds, 0", "STOPPED, unknown, 3", "FULL, unknown, 3"})
  void endings(Report.Ending ending, String word, int exit) {
    Subject subject = Lessons.searches().get(0);
    Report report = new Report(subject.bounds(), ending, 0, 1, 1, 1, 1, 1, Optional.empty());
    ExploreAnswer answer = new ExploreAnswer(subject, report, Duration.ZERO);
    assertThat(answer.text().lines()).last().asString().startsWith(word + ": ");
    assertThat(answer.json().path("verdict").asString()).isEqualTo(word);
    assertThat(answer.json().path("holds").asBoolean()).isEqualTo(exit == Exit.HOLDS);
    assertThat(answer.judgement().exit()).isEqualTo(exit);
  }

  @Test
  @DisplayName("A search that fills the heap has no verdict")
  void memory() {
    Subject replication = Lessons.searches().get(0);
    Always greedy = moment -> {
      throw new OutOfMemoryError("Java heap space");
    };
    Subject large =
        new Subject("large", "-", replication.opening(), List.of(greedy), replication.bounds());
    Screen screen = new Screen();
    ExploreCommand command =
        new ExploreCommand(screen.console(), new Interruption(screen.console()), List.of(large));
    assertThat(new CommandLine(command).execute("large")).isEqualTo(Exit.UNKNOWN);
    assertThat(screen.out()).startsWith("unknown: no room for more states").contains("-Xmx");
  }

  @Test
  @Timeout(600)
  @DisplayName("Who interrupts a search gets the report of what was done")
  void interrupted() throws InterruptedException {
    Screen screen = new Screen();
    Interruption interruption = new Interruption(screen.console());
    Thread user = new Thread(interruption::interrupt, "user");
    Subject replication = Lessons.searches().get(0);
    Subject watched = new Subject(
        "watched",
        "begins, and then somebody interrupts",
        cluster -> {
          List<Act> script = replication.opening().apply(cluster);
          if (user.getState() == Thread.State.NEW) {
            user.start();
          }
          return script;
        },
        replication.always(),
        replication.bounds().crashes(3).timers(9));
    int status = new CommandLine(
            new ExploreCommand(screen.console(), interruption, List.of(watched)))
        .execute("watched");
    user.join();
    assertThat(status).isEqualTo(Exit.INTERRUPTED);
    assertThat(screen.out()).contains("unknown: stopped: no promise breaks");
    assertThat(screen.err()).contains("lab: interrupted");
  }
}
