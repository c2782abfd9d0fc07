package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Saves;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How E23 takes the learner's election and fences. */
@Tag("thorough")
class OwnPartsRealTimeTest extends InEmptyProject {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
  private static final String ON_WRITE = "private void onWrite(String writer, Write write) {";

  @BeforeEach
  void copyExercises() throws IOException {
    Files.createDirectories(folder.resolve("exercises"));
    for (String number : List.of("10", "11", "16", "20", "23")) {
      try (Stream<Path> files = Files.walk(ours(number).folder())) {
        for (Path file : files.toList()) {
          Files.copy(file, copyOf(file));
        }
      }
      solve(number, text -> ours(number).stub());
    }
    solve("23", text -> text);
  }

  @Test
  @DisplayName("A part that does not compile or is faulty is named, and ours runs in its place")
  void faultyParts() throws IOException {
    solve("11", text -> text.replace("long currentTerm;", "String currentTerm;"));
    solve("16", text -> text.replace("save(new Highest(epoch));", ""));

    Result result = lab.call("exercises", "run", "23");

    assertThat(result.out())
        .contains("passed, all", "RaftElection.java:", "./lab exercises run 11")
        .contains("Your E16 epochs and leases fails its own tests", "./lab exercises run 16")
        .contains("Parts: our election, our fences.")
        .contains("./lab play --exercise 23")
        .doesNotContain("run 10", "characters in all");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("A right bully election runs the shop, even if it is final and traces no role")
  void rightParts() throws IOException {
    solve(
        "10",
        text ->
            text.replaceAll("traceRole\\(.*;", "").replace("public class", "public final class"));
    solve("16", text -> text);
    assertThat(lab.call("exercises", "run", "23").out())
        .contains("passed, all", "Parts: your election (E10), your fences (E16).")
        .doesNotContain("fails");

    solve("11", text -> text);
    assertThat(lab.call("exercises", "run", "23").out())
        .contains("Parts: your election (E11), your fences (E16).");
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("A part that hangs only in the shop is named, and costs no points")
  void hangsInTheShop() throws IOException {
    solve("11", text -> text);
    String loop = "while (writer.matches(\"delphi|ephesus\")) {}"; // E16 has no such members
    solve("16", text -> text.replace(ON_WRITE, ON_WRITE + loop));

    assertThat(lab.call("exercises", "run", "23").out())
        .contains("passed, all", "passes its own tests, but fails in your shop", "infinite loop")
        .contains("./lab exercises run 16", "Parts: your election (E11), our fences.");
    Result grade = lab.call("exercises", "grade", "23");
    assertThat(grade.out()).contains("built on our election and fences");
    assertThat(grade.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("Predictions earn nothing for designs that are missing, or that do another job")
  void predictionsNeedDesigns() throws IOException {
    solve(
        "23",
        text -> text.replace("Blueprint cart() {", "Blueprint cart() { if (true) return null;"));
    assertThat(lab.call("exercises", "grade", "23").out()).contains("65 of 100");

    solve(
        "23",
        text -> text.replace("shop(Parts parts) {", "shop(Parts parts) { if (true) return cart();")
            .replace("Served served =", "if (true) return predictCart(failure); Served served ="));
    assertThat(lab.call("exercises", "grade", "23", "--json").out())
        .contains(
            "predictions (-20)", "a prediction counts only for a shop that keeps its promises");
  }

  @Test
  @DisplayName("Saving a part counts as a save")
  void saves() throws IOException, InterruptedException {
    Exercise copy = new Catalogue(folder.resolve("exercises")).find("23").orElseThrow();
    Saves saves = Saves.of(copy);
    assertThat(saves.hasChanged()).as("at first").isTrue();
    solve("16", text -> text);
    assertThat(saves.hasChanged()).isTrue();
  }

  private void solve(String number, UnaryOperator<String> edit) throws IOException {
    Exercise exercise = ours(number);
    Files.writeString(
        copyOf(exercise.learnersFile()), edit.apply(exercise.solution().text()));
  }

  private Path copyOf(Path file) {
    return folder.resolve(ROOT.relativize(file));
  }

  private static Exercise ours(String number) {
    return new Catalogue(ROOT.resolve("exercises")).find(number).orElseThrow();
  }
}
