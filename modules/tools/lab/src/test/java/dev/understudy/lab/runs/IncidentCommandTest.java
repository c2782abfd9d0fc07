package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.museum.Incident;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

class IncidentCommandTest extends InEmptyProject {

  @Test
  @DisplayName("The list has one incident a line, its name first")
  void listsNames() {
    var result = lab.call("incident", "--list");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .containsExactlyElementsOf(Incident.all().stream().map(Incident::name).toList());
  }

  @Test
  @DisplayName("An incident is told twice, and its source is named")
  void tellsTwice() {
    var result = lab.call("incident", "lock-2016", "--seed", "7");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out())
        .contains("with the mistake: 1 of ", "repaired:         0 of ", "Martin Kleppmann");
  }

  @Test
  @DisplayName("What the report says comes first, and apart from what our model assumes and counts")
  void keepsHistoryApart() {
    String text = lab.call("incident", "github-2012").out();
    assertThat(text.lines()).allMatch(line -> line.length() <= 100);
    assertThat(text.replaceAll("\\s+", " "))
        .containsSubsequence(
            "The report",
            "A majority was configured",
            "only when a person orders it",
            "Our model, seed 1",
            "one node of three can promote")
        .doesNotContain("as it happened");
  }

  @Test
  @DisplayName("In JSON every incident has its history and its simplifications")
  void historyInJson() throws IOException {
    JsonNode incidents = lab.call("incident", "--list", "--json").json().path("incidents");
    assertThat(incidents).hasSameSizeAs(Incident.all());
    for (String field : new String[] {"reported", "afterwards", "simplified"}) {
      assertThat(incidents).allMatch(incident -> incident.path(field).asString().endsWith("."));
    }
    assertThat(incidents.toString()).contains("No user data was lost");
  }

  @Test
  @DisplayName("JSON, trace and picture show the run that was asked for")
  void showsEitherRun() throws IOException {
    Path picture = folder.resolve("lock.svg");
    var first = lab.call("incident", "lock-2016", "--json", "--trace");
    var second = lab.call(
        "incident", "lock-2016", "--json", "--trace", "--repaired", "--svg", picture.toString());
    JsonNode asItHappened = first.json();
    JsonNode repaired = second.json();
    assertThat(asItHappened.path("asItHappened").path("harmed").asInt()).isEqualTo(1);
    assertThat(asItHappened.path("repaired")).isEqualTo(repaired.path("repaired"));
    assertThat(asItHappened.path("trace").toString()).doesNotContain("Refused");
    assertThat(repaired.path("trace").toString()).contains("Refused");
    assertThat(Files.readString(picture))
        .startsWith("<svg")
        .contains("lock-2016, repaired, seed 1");
  }

  @ParameterizedTest
  @DisplayName("A mistake without harm, or a repair with harm or without evidence, does not hold")
  @CsvSource({
    "0, 5, 0, 5, the mistake did no harm in this run: 0 of 5 writes",
    "0, 0, 0, 5, the mistake did no harm in this run: 0 of 0 writes",
    "2, 5, 1, 5, the repair prevents the harm: 1 of 5 writes",
    "2, 5, 0, 0, the repair prevents the harm: 0 of 0 writes"
  })
  void doesNotHold(int harmed, int of, int harmedAfter, int ofAfter, String reason) {
    Incident incident = new Incident(
        "odd", 2000, "-", "-", "", "", "", telling(harmed, of), telling(harmedAfter, ofAfter));
    Screen screen = new Screen();
    int status =
        new CommandLine(new IncidentCommand(screen.console(), List.of(incident))).execute("odd");
    assertThat(screen.out().lines())
        .last()
        .asString()
        .startsWith("DOES NOT HOLD: ")
        .endsWith(reason);
    assertThat(status).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  private static Incident.Telling telling(int harmed, int of) {
    return new Incident.Telling("-", cluster -> new Incident.Harm(harmed, of, "writes"));
  }
}
