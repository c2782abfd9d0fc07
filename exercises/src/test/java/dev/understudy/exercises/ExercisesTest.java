package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.TwoWayCheck;
import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testlog.OurFiles;

/**
 * Judges the exercises as they are committed. A few JVMs judge all sources. The failure of each mutant
 * is replayed. The very first one is also searched again with its seed in a new JVM, as a learner's
 * class is.
 */
class ExercisesTest {
  /** For a suite that hangs; all others are only slow where the machine is busy. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final boolean IS_EXHAUSTIVE = Boolean.getBoolean("understudy.exhaustive");
  private static final int MUTANTS_OF_PROJECT = IS_EXHAUSTIVE ? 3 : 1;
  private static final int MUTANTS_OF_EXERCISE = IS_EXHAUSTIVE ? Integer.MAX_VALUE : 1;

  @AutoClose
  private static final TwoWayCheck CHECK = new TwoWayCheck(LIMIT);

  /** {@code -Dunderstudy.exercise=05} judges only that one. */
  private static List<Exercise> exercises() {
    String only = System.getProperty("understudy.exercise", "");
    return new Catalogue(Path.of("").toAbsolutePath())
        .all().stream()
            .filter(exercise -> exercise.id().startsWith(only) && OurFiles.has(exercise.folder()))
            .toList();
  }

  @TestFactory
  @Tag("thorough")
  @DisplayName("Every stub compiles, fails and earns no points, and the first solution passes")
  Stream<DynamicTest> stubs() {
    Question firstSeed = new Question(List.of(1L), true);
    return cases()
        .filter(one -> one.kind() == Kind.STUB
            || (one.kind() == Kind.SOLUTION && one.exercise().number().equals("01")))
        .map(one -> dynamicTest(one.name(), () -> {
          SuiteVerdict verdict = one.isRight() ? CHECK.verdict(one, firstSeed) : CHECK.verdict(one);
          assertThat(TwoWayCheck.problem(one, verdict)).isEmpty();
          assertThat(verdict.warnings()).isEmpty();
        }));
  }

  @TestFactory
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("Every solution passes with all seeds, and every mutant fails with a message that"
      + " explains its mistake and names a seed")
  Stream<DynamicTest> solutionsAndMutants() {
    return cases()
        .filter(one -> one.kind() != Kind.STUB && !isLeftToSweeps(one))
        .filter(one -> IS_EXHAUSTIVE || !isOtherSolution(one))
        .map(one -> dynamicTest(one.name(), () -> judge(one)));
  }

  @TestFactory
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("A solution that follows its notebook passes, even where ours does more")
  Stream<DynamicTest> rightMutants() {
    Question firstSeed = new Question(List.of(1L), true);
    return cases()
        .filter(one -> one.isRight() && isLeftToSweeps(one) && !one.exercise().isProject())
        .map(one -> dynamicTest(
            one.name(),
            () -> assertThat(TwoWayCheck.problem(one, CHECK.verdict(one, firstSeed)))
                .isEmpty()));
  }

  @TestFactory
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("The solution of a project gets its scorecard, and survives a crash in real time")
  Stream<DynamicTest> finales() {
    return exercises().stream()
        .filter(Exercise::isProject)
        .map(project -> dynamicTest(project.id(), () -> {
          Case finale = new Case(
              project.only(Exercise.FINALE), Kind.SOLUTION, project.solution().text(), null);
          SuiteVerdict verdict = CHECK.verdict(finale);
          assertThat(TwoWayCheck.problem(finale, verdict)).isEmpty();
          assertThat(verdict.printed()).containsIgnoringCase("yours");
        }));
  }

  @TestFactory
  @DisplayName("The lesson classes of an exercise exist, and its README names them")
  Stream<DynamicTest> lessonClasses() {
    return exercises().stream()
        .flatMap(exercise -> exercise.lessonClasses().stream()
            .map(name -> dynamicTest(
                exercise.id() + " " + name,
                () -> assertThat(Files.readString(exercise.folder().resolve("README.md")))
                    .contains("`" + Class.forName(name).getSimpleName() + "`"))));
  }

  @Test
  @DisplayName("Each exercise has three hints, and at least three mutants")
  void hintsAndMutants() {
    for (Exercise exercise : exercises()) {
      assertThat(exercise.hints()).as(exercise.id()).hasSize(3);
      assertThat(exercise.mutants()).as(exercise.id()).hasSizeGreaterThanOrEqualTo(3);
    }
  }

  @TestFactory
  @DisplayName("Each level of a project has three hints of its own")
  Stream<DynamicTest> hintsOfLevels() {
    return exercises().stream()
        .filter(Exercise::isProject)
        .flatMap(project -> project.groups().stream()
            .map(level -> dynamicTest(
                project.id() + " " + level.name(),
                () -> assertThat(project.only(level.name()).hints())
                    .hasSize(3)
                    .doesNotContainAnyElementsOf(project.hints())
                    .noneMatch(String::isBlank))));
  }

  @TestFactory
  @DisplayName("Each exercise is a module of the student's project, with a test that replays a run")
  Stream<DynamicTest> studentsProject() {
    return exercises().stream()
        .map(exercise -> dynamicTest(exercise.id(), () -> {
          Path suite = exercise.folder().resolve("suite");
          assertThat(exercise.folder().resolve("tests")).isDirectory();
          assertThat(Path.of("pom.xml")).content().contains("<module>" + exercise.id() + "<");
          assertThat(exercise.folder().resolve("pom.xml"))
              .content()
              .contains("<artifactId>" + exercise.id() + "<")
              .contains(exercise
                  .foundation()
                  .map(earlier -> "/../" + earlier.exercise().id() + "/yours")
                  .orElse(""));
          assertThat(suite.resolve(exercise.className() + "Trial.java"))
              .content()
              .contains("@TrialOf(\"" + exercise.number() + "\")");
          assertThat(suite.resolve(exercise.className() + "Replay.java"))
              .content()
              .contains("Trial.replay(" + exercise.className() + "Trial.class");
        }));
  }

  private static Stream<Case> cases() {
    return exercises().stream().flatMap(exercise -> TwoWayCheck.casesOf(exercise).stream());
  }

  /** A mutant of a project takes up to a whole pass: see {@code ./lab exercises check --sweep}. */
  private static boolean isLeftToSweeps(Case one) {
    int sample = one.exercise().isProject() ? MUTANTS_OF_PROJECT : MUTANTS_OF_EXERCISE;
    return one.kind() == Kind.MUTANT && one.exercise().mutants().indexOf(one.mutant()) >= sample;
  }

  private static boolean isOtherSolution(Case one) {
    return one.kind() == Kind.SOLUTION
        && !one.text().equals(one.exercise().solution().text());
  }

  private static boolean isFirstMutant(Case one) {
    return one.kind() == Kind.MUTANT
        && one.mutant().equals(one.exercise().mutants().get(0));
  }

  private static void judge(Case one) throws InterruptedException {
    assertThat(CHECK.problem(one)).isEmpty();
    if (isFirstMutant(one) && one.exercise().number().equals("01")) {
      failsAgain(one, CHECK.verdict(one).firstFailure().orElseThrow());
    }
  }

  private static void failsAgain(Case one, SuiteVerdict.Test first) throws InterruptedException {
    List<Long> seed = List.of(first.failure().orElseThrow().seed().orElseThrow());
    SuiteVerdict.Test again = secondLook(one, new Question(seed, true))
        .firstFailure()
        .orElseThrow(() -> new AssertionError("with seed " + seed + " alone nothing fails"));
    assertThat(again.moral()).as("with seed %s alone", seed).isEqualTo(first.moral());
    assertThat(again.failure().orElseThrow().text())
        .as("with seed %s alone", seed)
        .isEqualTo(first.failure().orElseThrow().text());
  }

  private static SuiteVerdict secondLook(Case one, Question question) throws InterruptedException {
    try (Judge own = new Judge(LIMIT)) {
      return own.judge(one.exercise(), one.text(), one.name(), question);
    }
  }

  /** The files are named after their classes, and the catalogue knows the exercise of a class. */
  @TestFactory
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("Solutions in other styles pass too")
  Stream<DynamicTest> otherSolutions() throws IOException {
    List<Exercise> all = new Catalogue(Path.of("").toAbsolutePath()).all();
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
      List<Path> found =
          files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
      assertThat(found).isNotEmpty();
      return found.stream().map(file -> dynamicTest(file.toString(), () -> passes(all, file)));
    }
  }

  private static void passes(List<Exercise> all, Path file)
      throws IOException, InterruptedException {
    String name = file.getFileName().toString();
    Exercise exercise = all.stream()
        .filter(one -> name.equals(one.className() + ".java"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no exercise asks for " + name + " any more"));
    Case finished = new Case(exercise, Kind.SOLUTION, Files.readString(file), null);
    SuiteVerdict verdict = CHECK.verdict(finished, new Question(List.of(1L), true));
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.firstFailure()).isEmpty();
  }

  @TestFactory
  @Tag("thorough") // it holds in a fresh clone only, and verify also runs in that of a learner
  @DisplayName("What a learner is given is the stub of the solution, byte for byte")
  Stream<DynamicTest> learnersFilesAreStubs() {
    return exercises().stream()
        .map(exercise -> dynamicTest(
            exercise.id(),
            () -> assertThat(exercise.learnersText())
                .as("./lab exercises reset " + exercise.number()
                    + " puts the stub there, and keeps what is there now")
                .isEqualTo(exercise.solution().stub())));
  }
}
