package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class FailoverCommandRealTimeTest extends InEmptyProject {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  @ParameterizedTest
  @ValueSource(strings = {"10", "11"})
  @DisplayName("A right election runs the store, even if it is final and traces no role")
  void survives(String number) throws IOException {
    Result result = failover(
        number,
        text ->
            text.replaceAll("traceRole\\(.*;", "").replace("public class", "public final class"));
    assertThat(result.out()).contains("takes over", "still reads toy = bear", "survived");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(lab.call("exercises").out()).contains("0 passed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "coordinator = 7;|incompatible types",
        "if (term >= 0) return;|nobody leads",
        "if (rank() < 2) return; coordinator = self();|elect a successor when cyrene has crashed",
        "coordinator = peers().get(9);|at BullyElection.java:",
        "while (term >= 0) {}|look for an infinite loop"
      })
  @DisplayName("A wrong election is told what failed, and what to do")
  void fails(String mistake, String words) throws IOException {
    Result result = failover("10", text -> text.replace("coordinator = self();", mistake));
    assertThat(result.out()).contains(words, "./lab exercises watch 10").doesNotContain("survived");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("The stub, and an exercise without an election, start no store")
  void refuses() throws IOException {
    assertThat(failover("10", text -> ours("10").stub()).out()).contains("Complete it first");
    failover("05", text -> text).assertRefused("only an election can run the store: give 10");
    lab.call("exercises", "failover").assertRefused("give 10");
  }

  private Result failover(String number, UnaryOperator<String> edit) throws IOException {
    Exercise exercise = ours(number);
    Files.createDirectories(copyOf(exercise.folder()).getParent());
    try (Stream<Path> files = Files.walk(exercise.folder())) {
      for (Path file : files.toList()) {
        Files.copy(file, copyOf(file));
      }
    }
    Files.writeString(
        copyOf(exercise.learnersFile()), edit.apply(exercise.solution().text()));
    return lab.call("exercises", "failover", number);
  }

  private Path copyOf(Path file) {
    return folder.resolve(ROOT.relativize(file));
  }

  private static Exercise ours(String number) {
    return new Catalogue(ROOT.resolve("exercises")).find(number).orElseThrow();
  }
}
