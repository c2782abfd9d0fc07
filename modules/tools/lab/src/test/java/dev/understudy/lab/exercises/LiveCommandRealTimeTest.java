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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("thorough")
class LiveCommandRealTimeTest extends InEmptyProject {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  @Test
  @DisplayName("A right election runs the store, even if it is final and traces no role")
  void survives() throws IOException {
    Result result = play(
        "11",
        text ->
            text.replaceAll("traceRole\\(.*;", "").replace("public class", "public final class"));
    assertThat(result.out()).contains("is paused, and", "crashes, and", "survived");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(folder.resolve(result.out().replaceAll("(?s).*  picture  (\\S+).*", "$1")))
        .content()
        .contains("<svg", "alice");
    assertThat(lab.call("exercises").out()).contains("0 passed");
  }

  @Test
  @Timeout(600)
  @DisplayName("A step is printed while its story still runs, and only once")
  void tellsAtOnce() throws Exception {
    Path heard = folder.resolve("heard");
    TinyExercise.in(folder).learnerWrites("return 4;").write("suite/TinyFinale.java", """
        import org.junit.jupiter.api.*;

        class TinyFinale {
          @Test @Tag("finale")
          void story(TestReporter reporter) throws Exception {
            reporter.publishEntry("It begins.");
            while (!new java.io.File(new java.net.URI("%s")).exists()) Thread.sleep(20);
          }
        }
        """.formatted(
            heard.toUri()));
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("exercises", "live", "01"), Thread.ofPlatform().daemon()::start);
    while (!lab.printed().contains("It begins.")) {
      assertThat(call).isNotDone();
      TimeUnit.MILLISECONDS.sleep(20);
    }
    Files.createFile(heard);
    assertThat(call.get().out()).containsOnlyOnce("It begins.").contains("survived");
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource(
      delimiter = '|',
      value = {
        "coordinator = 7;|incompatible types",
        "if (term >= 0) return;|did not happen within 15 s: the members elect a leader",
        "if (rank() < 2) return; coordinator = self();|from a successor when cyrene is paused",
        "coordinator = peers().get(9);|at BullyElection.java:",
        "while (term >= 0) {}|look for an infinite loop"
      })
  @DisplayName("A wrong election is told what failed, and what to do")
  void fails(String mistake, String words) throws IOException {
    Result result = play("10", text -> text.replace("coordinator = self();", mistake));
    assertThat(result.out()).contains(words, "./lab exercises watch 10").doesNotContain("survived");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("A class that is still the stub plays no story")
  void stub() throws IOException {
    assertThat(play("10", text -> ours("10").stub()).out()).contains("Complete it first");
  }

  private Result play(String number, UnaryOperator<String> edit) throws IOException {
    Exercise exercise = ours(number);
    Files.createDirectories(copyOf(exercise.folder()).getParent());
    try (Stream<Path> files = Files.walk(exercise.folder())) {
      for (Path file : files.toList()) {
        Files.copy(file, copyOf(file));
      }
    }
    Files.writeString(
        copyOf(exercise.learnersFile()), edit.apply(exercise.solution().text()));
    return lab.call("exercises", "live", number);
  }

  private Path copyOf(Path file) {
    return folder.resolve(ROOT.relativize(file));
  }

  private static Exercise ours(String number) {
    return new Catalogue(ROOT.resolve("exercises")).find(number).orElseThrow();
  }
}
