package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.coach.SuiteVerdict.Result;
import dev.understudy.coach.internal.FailureText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastScreenTest {
  private static final List<String> FLOODS = List.of(
      "", "line\n".repeat(900), "x".repeat(9000), "\t.".repeat(300), "\033[2J\r".repeat(500));

  @TempDir
  private Path folder;

  /** The last 16 rows of a terminal with 80 columns. */
  private static String screen(Exercise exercise, Optional<Failure> failure, String printed) {
    Result result = failure.isPresent() ? Result.FAILED : Result.PASSED;
    SuiteVerdict.Test test = new SuiteVerdict.Test("It doubles", "level1", result, failure);
    String report = VerdictReport.of(exercise, new SuiteVerdict(List.of(test), List.of(), printed));
    assertThat(report).doesNotContain("\033", "\r");
    List<String> rows = report
        .replace("\t", " ".repeat(8))
        .lines()
        .flatMap(line -> Stream.of(line.split("(?<=\\G.{80})", -1)))
        .toList();
    return String.join("", rows.subList(Math.max(0, rows.size() - 16), rows.size()));
  }

  private static Optional<Failure> failure(String text, String events) {
    return Optional.of(
        new Failure(text, Optional.of(1L), "Tiny.java:3", events, "", "5c1e.1.1.17.acab.9d04"));
  }

  @Test
  void theVerdictOfAnExerciseStaysOnTheScreen() {
    Exercise tiny = TinyExercise.in(folder);
    for (String flood : FLOODS) {
      assertThat(screen(tiny, Optional.empty(), flood)).contains("E01 tiny: passed");
      assertThat(screen(tiny, failure("A1 twice — but once " + flood, flood), flood))
          .contains("test 1 of 1 failed:", "It doubles", "\"twice\", but once")
          .contains("Tiny.java:3", "--replay")
          .doesNotContain("A1");
    }
  }

  @Test
  void theVerdictOfAProjectStaysOnTheScreenAfterALongStory() {
    Exercise project = TinyProject.in(folder);
    for (String flood : FLOODS) {
      String text = "a crash\n".repeat(50) + "We promised \"twice\", but once:\n" + flood;
      assertThat(screen(project, failure(text, ""), flood))
          .contains("0 of 100 points", "\"twice\", but once");
    }
  }

  @Test
  void aNoteHasWhatItsColonAnnounces() {
    assertThat(FailureText.headline("milk is back:\n  added\n  removed"))
        .isEqualTo("milk is back: added; removed");
    assertThat(FailureText.headline("milk is back\n  added")).isEqualTo("milk is back");
  }
}
