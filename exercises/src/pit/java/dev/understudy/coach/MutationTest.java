package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Mutations.Mutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the suites with PIT's mutants. The coach runs them instead of PIT's own runner: it keeps
 * the order of the tests, and its limit is CPU time, so a busy machine kills no mutant.
 *
 * <p>{@code -Dunderstudy.exercise=05,11} chooses exercises. With {@code -Dunderstudy.seeds=1}, a
 * mutant that only other seeds find counts as a survivor.
 */
class MutationTest {
  private static final String SURVIVORS = "solution/survivors.txt";
  private static final Pattern SURVIVOR = Pattern.compile("(line: .+\nchange: .+)\nwhy: \\S");
  private static final Question FIRST_SEED = new Question(List.of(1L), true);
  private static final Question ALL_SEEDS = new Question(Seeds.chosenOrFirst(0), true);

  private final Judge judge = Judge.keepingItsJvm(Duration.ofSeconds(15));
  private final Javac javac = new Javac();
  private int mutants;
  private int survivors;

  @AfterEach
  void end() {
    judge.close();
    javac.close();
    printScore("in all", mutants, survivors);
  }

  @TestFactory
  @DisplayName("Every mutant is killed, or listed with the reason why it is right too")
  Stream<DynamicTest> mutantsAreKilledOrListed(@TempDir Path scratch) {
    List<String> chosen = List.of(System.getProperty("understudy.exercise", "").split(","));
    List<Exercise> exercises = new Catalogue(Path.of("").toAbsolutePath())
        .all().stream()
            .filter(exercise -> chosen.stream().anyMatch(exercise.id()::startsWith))
            .filter(exercise -> !exercise.isProject()) // sweeps check their judges
            .filter(exercise -> !exercise.number().equals("22")) // its tests overlap on purpose
            .map(Exercise::onOurSolution)
            .toList();
    assertThat(exercises).as("the exercises that begin with %s", chosen).isNotEmpty();
    return exercises.stream()
        .map(exercise -> dynamicTest(
            exercise.id(),
            () -> measure(exercise, Files.createDirectory(scratch.resolve(exercise.id())))));
  }

  private void measure(Exercise exercise, Path folder) throws IOException, InterruptedException {
    Mutations mutations = new Mutations(exercise, javac, folder);
    SuiteVerdict solution = judge.judge(exercise, mutations.unchanged(), ALL_SEEDS);
    assertTrue(solution.passed(), VerdictReport.of(exercise, solution));

    List<String> survived = new ArrayList<>();
    List<String> report = new ArrayList<>();
    for (Mutation mutation : mutations.all()) {
      Optional<SuiteVerdict.Test> killer = killer(exercise, mutation);
      if (killer.isEmpty()) {
        survived.add(mutation.name());
      }
      report.add(mutation.lineNumber() + "\t" + mutation.name().replace('\n', '\t') + "\t"
          + killer.map(test -> test.group() + ": " + test.moral()).orElse("SURVIVED"));
    }
    Files.write(
        Files.createDirectories(Path.of("target/pit")).resolve(exercise.id() + ".tsv"), report);
    printScore(exercise.id(), report.size(), survived.size());
    mutants += report.size();
    survivors += survived.size();
    compareWithList(exercise.folder().resolve(SURVIVORS), survived);
  }

  /** The first test that fails. Most mutants need only one seed. */
  private Optional<SuiteVerdict.Test> killer(Exercise exercise, Mutation mutation)
      throws InterruptedException {
    SuiteVerdict verdict = judge.judge(exercise, mutation.files(), FIRST_SEED);
    if (verdict.passed() && !ALL_SEEDS.equals(FIRST_SEED)) {
      verdict = judge.judge(exercise, mutation.files(), ALL_SEEDS);
    }
    // A JVM that was killed names neither a seed nor a line of the class. An endless loop does,
    // unless it fills the heap first.
    boolean isKilled = verdict
        .firstFailure()
        .flatMap(SuiteVerdict.Test::failure)
        .filter(failure -> failure.seed().isPresent()
            || !failure.place().isEmpty()
            || failure.text().contains("OutOfMemoryError"))
        .isPresent();
    assertTrue(
        verdict.passed() || isKilled,
        "no test has judged\n" + mutation.name() + "\n" + VerdictReport.of(exercise, verdict));
    return verdict.firstFailure();
  }

  private static void compareWithList(Path file, List<String> survived) throws IOException {
    String text = Files.exists(file) ? String.join("\n", Files.readAllLines(file)) : "";
    List<String> listed =
        SURVIVOR.matcher(text).results().map(entry -> entry.group(1)).toList();
    List<String> problems = Stream.concat(
            survived.stream().filter(name -> !listed.contains(name)).map(name -> name + "\nwhy:"),
            listed.stream()
                .filter(name -> !survived.contains(name))
                .map(name -> name + "\nis listed, but did not survive"))
        .toList();
    assertTrue(
        problems.isEmpty(),
        "Add a test for each survivor, or say in " + file + " why it is right too:\n\n"
            + String.join("\n\n", problems) + "\n");
  }

  private static void printScore(String name, int mutants, int survivors) {
    System.out.println(name + ": " + (mutants - survivors) + " of " + mutants + " mutants killed");
  }
}
