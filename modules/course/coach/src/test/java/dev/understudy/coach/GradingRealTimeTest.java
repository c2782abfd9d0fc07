package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.coach.instructor.Grades;
import dev.understudy.coach.instructor.SubmissionGrades;
import dev.understudy.launch.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GradingRealTimeTest {
  @TempDir
  private Path folder;

  private static SuiteVerdict grade(Exercise exercise, String line) throws InterruptedException {
    try (Judge judge = new Judge(Duration.ofMinutes(10))) {
      return judge.grade(exercise, TinyExercise.with(line), "Tiny.java", List.of(4711L));
    }
  }

  @Test
  @Tag("thorough")
  void aCrashCostsOnlyItsGroupAndTheUsualSeedsStillRun() throws InterruptedException {
    SuiteVerdict verdict =
        grade(TinyExercise.in(folder), "if (number == 3) Outside.endJvm(); return 0;");
    assertThat(verdict.tests())
        .extracting(SuiteVerdict.Test::result)
        .containsExactly(
            SuiteVerdict.Result.FAILED, SuiteVerdict.Result.NOT_RUN, SuiteVerdict.Result.FAILED);
    assertThat(verdict.tests().get(2).failure().orElseThrow().seed()).contains(1L);
  }

  @Test
  @Tag("thorough")
  void aSecretSeedRunsAfterTheThreeUsualOnesAndIsNotTold() throws InterruptedException {
    SuiteVerdict verdict = grade(
        TinyExercise.in(folder),
        "class Calls { static int count; } return ++Calls.count == 4 ? 0 : 2 * number;");
    assertThat(verdict.firstFailure().orElseThrow().toString())
        .contains("a secret seed")
        .doesNotContain("4711");
  }

  @Test
  @Tag("thorough")
  void aTestWithAMisspeltTagStopsTheGrading() {
    Exercise tiny = TinyExercise.in(folder);
    TinyExercise.write(
        tiny.folder().resolve("suite/TinyTrial.java"),
        tiny.trialText().replace("@Order(2) @Tag(\"small\")", "@Order(2) @Tag(\"smal\")"));
    assertThatThrownBy(() -> grade(tiny, "return number == 4 ? 0 : 2 * number;"))
        .isInstanceOf(ExerciseException.class)
        .hasMessageContaining("'Twice four is eight' is tagged 'smal'");
  }

  @Test
  @Tag("thorough")
  void aJvmThatEndsBeforeTheTestsGivesNoMark() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    TinyExercise.write(
        tiny.folder().resolve("suite/TinyTrial.java"),
        tiny.trialText().replace("MethodOrderer.OrderAnnotation", "Halt") + """
        class Halt implements MethodOrderer {
          public void orderMethods(MethodOrdererContext context) { Outside.endJvm(); }
        }
        """);
    Grades.Grade grade = Grades.Grade.of(tiny, tiny.solution().text(), "Tiny.java", List.of());
    assertThat(new Grades(List.of(grade)).text()).contains("the judge failed").endsWith("no mark");
  }

  /** Grades with the seeds in its environment, as {@code ./lab} does. */
  static final class Instructor {
    public static void main(String[] folder) throws InterruptedException {
      String line =
          "System.out.print(Outside.settings().contains(\"90714711\")); return 2 * number;";
      try (Judge judge = new Judge(Duration.ofMinutes(10))) {
        Exercise tiny = TinyExercise.in(Path.of(folder[0]));
        System.out.print(
            judge.grade(tiny, TinyExercise.with(line), "", List.of(90714711L)).printed());
      }
    }
  }

  @Test
  @Tag("thorough")
  void theSecretSeedsAreInNeitherTheEnvironmentNorTheProperties() throws Exception {
    String found = Program.java(Instructor.class)
        .with(folder.toString())
        .withVariables(Map.of(Seeds.SECRET_VARIABLE, "90714711"))
        .output(Duration.ofMinutes(10));
    assertThat(found).contains("false".repeat(12)).doesNotContain("true");
  }

  @Test
  @Tag("thorough")
  void whatASubmissionPutsIntoAReportIsBounded() throws InterruptedException {
    String shout = "\"\\u001b[2J\\ud800\" + \"x\".repeat(5_000_000)";
    Exercise tiny = TinyExercise.in(folder);
    SuiteVerdict thrown = grade(tiny, "throw new IllegalStateException(" + shout + ");");
    SuiteVerdict uncompiled = grade(tiny, "return " + "x".repeat(50_000) + ";");
    for (SuiteVerdict verdict : List.of(thrown, uncompiled)) {
      Grades grades =
          new Grades(List.of(new Grades.Grade(tiny, verdict, "Tiny.java", List.of(), true)));
      assertThat(VerdictReport.of(tiny, verdict)).hasSizeLessThan(20_000).doesNotContain("\u001b");
      assertThat(new SubmissionGrades(
                  List.of("pat"), List.of(grades), List.of(), List.of(List.of()), List.of())
              .csv())
          .hasSizeLessThan(1_000);
    }
    assertThat(VerdictReport.of(tiny, thrown)).contains("[seed 1,");
  }

  @Test
  void theTableOfAChaosRunHidesItsSeedToo() {
    var failure = new SuiteVerdict.Failure(
        "seed      4711, noticed", Optional.of(4711L), "", "", "seed 4711", "");
    assertThat(failure.hiding(List.of(4711L)).toString()).doesNotContain("4711");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      class Mine extends java.util.Random {}                      | 1
      new java.util.Random() {};                                  | 1
      Runnable later = java.util.Random::new;                     | 1
      new java.security.SecureRandom();                           | 1
      java.util.Locale.getDefault();                              | 1
      java.util.Locale.Category.values();                         | 0
      class Random {} new Random(); /* new java.util.Random() */  | 0
      """)
  @Tag("thorough")
  void extendingOrCallingALessonClassIsNamed(String code, int problems) {
    Exercise tiny = TinyExercise.in(folder);
    Exercise strict = new Exercise(
        tiny.folder(),
        "tiny",
        5,
        "Tiny",
        tiny.groups(),
        List.of("java.util.Random", "java.util.Locale"),
        Optional.empty());
    assertThat(Compilation.of(strict, TinyExercise.with(code + " return 0;"), "Tiny.java", folder)
            .problems())
        .hasSize(problems)
        .allMatch(problem -> problem.startsWith("Tiny.java extends or calls java."));
  }

  @Test
  @Tag("thorough")
  void aLessonClassThatDoesNotExistIsRefused() {
    Exercise tiny = TinyExercise.in(folder);
    Exercise misspelt = new Exercise(
        tiny.folder(),
        "tiny",
        5,
        "Tiny",
        tiny.groups(),
        List.of("java.util.Randm"),
        Optional.empty());
    assertThatThrownBy(
            () -> Compilation.of(misspelt, TinyExercise.with("return 0;"), "Tiny.java", folder))
        .isInstanceOf(ExerciseException.class)
        .hasMessageContainingAll("java.util.Randm", "lessonClasses");
  }
}
