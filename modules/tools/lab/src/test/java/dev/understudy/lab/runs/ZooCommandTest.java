package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.zoo.Canary;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.soak.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ZooCommandTest extends InEmptyProject {
  private final Screen screen = new Screen();
  private final Interruption interruption = new Interruption(screen.console());

  /** The command over exhibits of our own. */
  private int call(List<Exhibit> zoo, String... arguments) {
    Complaints complaints = new Complaints(screen.console());
    return new CommandLine(new ZooCommand(screen.console(), interruption, zoo))
        .setExecutionExceptionHandler(complaints)
        .setParameterExceptionHandler(complaints)
        .execute(arguments);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Each line begins with a number, the last one counts what was caught")
  void text() {
    var result = lab.call("zoo", "Z17", "SnapshotOfTheFuture");
    assertThat(result.out().lines().toList()).hasSize(3).satisfies(lines -> {
      assertThat(lines.get(0))
          .matches("Z17 +does not sync the directory.* breaks W1 +\\d+ seeds? +\\d+ steps");
      assertThat(lines.get(1)).matches("storage-8 +stamps .* breaks S4 +\\d+ seeds? +\\d+ steps");
    });
    assertThat(result.lastLine()).isEqualTo("2 of 2 caught");
    assertThat(result.err())
        .contains("zoo: the canary was reported with each of its planted seeds")
        .contains("zoo: hunting storage-8, 2 of 2");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(lab.call("zoo", "Z17", "SnapshotOfTheFuture").out()).isEqualTo(result.out());
  }

  @Test
  @Tag("thorough")
  @DisplayName("What was found is kept as a file that breaks its promise again")
  void kept() throws IOException {
    assertThat(
            lab.call("zoo", "Z17", "--out", folder.resolve("kept").toString()).status())
        .isEqualTo(Exit.HOLDS);
    try (Stream<Path> files = Files.list(folder.resolve("kept"))) {
      var replayed = lab.call("replay", files.findFirst().orElseThrow().toString());
      assertThat(replayed.out()).startsWith("W1 what was acknowledged comes back");
      assertThat(replayed.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("JSON is one object a line, the last one the count")
  void json() throws IOException {
    List<String> lines = lab.call("zoo", "z17", "--json").out().lines().toList();
    assertThat(lines).hasSize(2);
    JsonNode twin = new ObjectMapper().readTree(lines.get(0));
    assertThat(twin.path("number").asString()).isEqualTo("Z17");
    assertThat(twin.path("caught").asBoolean()).isTrue();
    assertThat(twin.path("seeds").asInt()).isPositive();
    assertThat(twin.path("steps").asInt()).isPositive();
    JsonNode end = new ObjectMapper().readTree(lines.get(1));
    assertThat(end.path("caught").asInt()).isEqualTo(1);
    assertThat(end.path("twins").asInt()).isEqualTo(1);
  }

  @Test
  @DisplayName("The list names every twin, and Z14 all that acknowledge too early")
  void list() {
    assertThat(lab.call("zoo", "--list").out().lines()).hasSameSizeAs(Lessons.twins());
    assertThat(lab.call("zoo", "--list", "Z14").out().lines())
        .hasSize(5)
        .allMatch(line -> line.startsWith("Z14."));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A twin that nobody catches is said in its line, and only a failing correct class exits with 1")
  void notCaught() {
    Exhibit one = Lessons.twins().get(0);
    Exhibit sound = new Exhibit(
        one.number(),
        one.twin(),
        one.variant(),
        one.invariant(),
        one.fault(),
        one.source(),
        one.sound(),
        one.sound(),
        one.draw());
    assertThat(call(List.of(sound), "--seeds", "2")).isEqualTo(Exit.UNKNOWN);
    assertThat(screen.out())
        .contains("NOT CAUGHT: 0 of 9 searches found it")
        .endsWith("0 of 1 caught\n");
    Exhibit broken = new Exhibit(
        one.number(),
        one.twin(),
        one.variant(),
        one.invariant(),
        one.fault(),
        one.source(),
        one.broken(),
        one.broken(),
        one.draw());
    assertThat(call(List.of(broken))).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("An empty zoo is an error")
  void wrong() {
    assertThat(call(List.of())).isEqualTo(Exit.WRONG_INPUT);
    assertThat(screen.err()).contains("there is no twin in the zoo");
  }

  @Test
  @Tag("thorough")
  @DisplayName("M4 The soak reports a canary with each of its planted seeds, and with no other")
  void canaryInTheSoak() throws InterruptedException {
    Soak soak = new Soak(
        List.of(new Canary()),
        List.of(),
        failure -> SoakCommand.keep(failure, folder),
        screen.console()::tell,
        1);
    soak.run(() -> soak.figures().worlds() < 1000);
    assertThat(soak.figures().failures()).hasSize(Canary.planted().size());
    Canary.planted()
        .forEach(seed -> assertThat(soak.figures().failures())
            .anyMatch(report -> report.contains("seed " + seed + " of")
                || report.contains("found with seed " + seed)
                || report.contains("seed     " + seed)));
  }

  @Test
  @DisplayName("A word lists the twins that match, and a hunt never succeeds by listing")
  void searches() {
    var result = lab.call("zoo", "raft");
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .containsAll(Lessons.named("raft").twins().stream().map(Exhibit::number).toList())
        .doesNotContain("Z17");
    assertThat(result.err()).contains("nothing was hunted");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(lab.call("zoo", "--list", "lww").out()).contains("TrustsWallClocks");
    lab.call("zoo", "Z10", "raft").assertRefused("no twin 'raft' to hunt");
    lab.call("zoo", "raft", "--seeds", "5").assertRefused("./lab zoo --list raft");
    lab.call("zoo", "raft-2").assertRefused("no twin 'raft-2'");
  }
}
