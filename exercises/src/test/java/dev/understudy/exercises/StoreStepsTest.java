package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.VerdictReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
@Tag("exhaustive")
class StoreStepsTest {
  private static final String VERDICT = "level (\\d) (?:passes|fails: .*\"(.+)\")";

  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(Duration.ofMinutes(10));

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  @DisplayName("Each step from level 2 to level 3 gets the verdict that the page of P1 states")
  void step(int step) throws IOException, InterruptedException {
    Exercise project = new Catalogue(Path.of("").toAbsolutePath()).find("p1").orElseThrow();
    Matcher row = Pattern.compile("\\| " + step + " \\| \\*\\*.+\\| " + VERDICT)
        .matcher(Files.readString(project.folder().resolve("README.md")));
    assertThat(row.find()).isTrue();
    String source = Files.readString(project.folder().resolve("solution/steps/Store.java"))
        .replace("STEP = 5", "STEP = " + step);
    int last = Integer.parseInt(row.group(1));
    for (int level = 1; level <= last; level++) {
      SuiteVerdict verdict =
          JUDGE.judge(project.level(level), source, "Store.java", Question.FIRST_FAILURE);
      if (level < last || row.group(2) == null) {
        assertThat(verdict.passed()).as(VerdictReport.of(project, verdict)).isTrue();
      } else {
        assertThat(verdict.firstFailure().flatMap(SuiteVerdict.Test::failure))
            .hasValueSatisfying(
                failure -> assertThat(failure.text()).containsIgnoringCase(row.group(2)));
      }
    }
  }
}
