package dev.understudy.coach;

import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How a source fares with many seeds. A judge that draws its runs is only as good as its rates: a
 * right source must pass with every seed, and a wrong one must fail with nine of ten.
 *
 * @param seeds the number of seeds, from 1
 * @param failures a line for each seed that failed
 */
public record SeedSweep(Case source, int seeds, List<String> failures) {
  private static final int SEEDS_OF_SOLUTION = 20;
  private static final int SEEDS_OF_MUTANT = 10;
  private static final int MIN_FAILURES = 9;

  /** Copies the list. */
  public SeedSweep {
    failures = List.copyOf(failures);
  }

  /** Judges a solution or a mutant with each seed, without shrinking what fails. */
  public static SeedSweep of(Case source, Duration limit) throws InterruptedException {
    int seeds = source.kind() == Kind.SOLUTION ? SEEDS_OF_SOLUTION : SEEDS_OF_MUTANT;
    Exercise all = source.exercise().onOurSolution();
    List<String> failures = new ArrayList<>();
    Optional<Exercise> lastFailed = Optional.empty(); // its group is tried first
    try (Judge judge = Judge.keepingItsJvm(limit)) {
      for (long seed = 1; seed <= seeds; seed++) {
        Verdict verdict = judge.glance(lastFailed.orElse(all), source.text(), seed);
        if (verdict.passed() && lastFailed.isPresent()) {
          verdict = judge.glance(all, source.text(), seed);
        }
        if (!verdict.problems().isEmpty()) {
          throw new ExerciseException(source.name() + ": " + verdict.problems().get(0));
        }
        if (!verdict.passed()) {
          String group = verdict.firstFailure().orElseThrow().group();
          failures.add(group + " with seed " + seed);
          lastFailed = Optional.of(all.only(group));
        }
      }
    }
    return new SeedSweep(source, seeds, failures);
  }

  /** True if it failed as often as it should. */
  public boolean isAsExpected() {
    return source.isRight() ? failures.isEmpty() : failures.size() >= MIN_FAILURES;
  }

  /** {@code p1-store, mutant: It forgets its vote: fails with 9 of 10 seeds (level4)}. */
  public String text() {
    String where = failures.stream()
        .map(failure -> source.isRight() ? failure : failure.split(" ")[0])
        .distinct()
        .collect(Collectors.joining(", ", " (", ")"));
    return source.name() + ": fails with " + failures.size() + " of " + seeds + " seeds"
        + (failures.isEmpty() ? "" : where) + (isAsExpected() ? "" : ": NOT AS IT MUST BE");
  }
}
