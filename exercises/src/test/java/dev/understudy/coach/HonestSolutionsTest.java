package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The {@link AllowList} refuses nothing that an honest learner writes. */
class HonestSolutionsTest {
  private final Catalogue catalogue = new Catalogue(Path.of("").toAbsolutePath());

  @AutoClose
  private final Javac javac = new Javac();

  @AutoClose
  private final TwoWayCheck check = new TwoWayCheck(Duration.ofMinutes(10));

  @TempDir
  private Path classes;

  @TestFactory
  @DisplayName("The unusual solutions use only what is allowed")
  Stream<DynamicTest> unusualOnesAreAllowed() throws IOException {
    return unusual().stream().map(this::isAllowed);
  }

  @TestFactory
  @Tag("thorough")
  @DisplayName("The unusual solutions pass")
  Stream<DynamicTest> unusualOnesPass() throws IOException {
    Question firstSeed = new Question(List.of(1L), true);
    return unusual().stream()
        .map(one -> dynamicTest(
            one.name(),
            () -> assertThat(TwoWayCheck.problem(one, check.verdict(one, firstSeed)))
                .isEmpty()));
  }

  @TestFactory
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Every stub, solution and mutant uses only what is allowed")
  Stream<DynamicTest> oursAreAllowed() {
    return catalogue.all().stream()
        .flatMap(exercise -> TwoWayCheck.casesOf(exercise).stream())
        .map(this::isAllowed);
  }

  private DynamicTest isAllowed(Case one) {
    Exercise exercise = one.exercise().onOurSolution();
    return dynamicTest(
        one.name(),
        () -> assertThat(
                Compilation.of(exercise, one.text(), one.name(), classes, javac).problems())
            .isEmpty());
  }

  /** Each file changes the solution of the exercise whose number begins its name. */
  private List<Case> unusual() throws IOException {
    List<Case> cases = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("src/test/unusual"))) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        Exercise exercise = catalogue.find(name.substring(0, 2)).orElseThrow();
        Mutant change = Mutant.parse(name, Files.readString(file));
        cases.add(new Case(exercise, Kind.MUTANT, change.of(exercise.solution()), change));
      }
    }
    assertThat(cases).isNotEmpty();
    return cases;
  }
}
