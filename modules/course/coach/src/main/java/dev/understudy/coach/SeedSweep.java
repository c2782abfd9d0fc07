package dev.understudy.coach;

import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How a source fares with many seeds. A judge that draws its runs is only as good as its rates: a
 * right source must pass with every seed, and a wrong one must fail with nine of ten.
 *
 * @param seeds the number of seeds, from 1
 * @param failures the level for each seed that failed
 * @param promise the promise that the first of them broke; "" if there is none
 */
public record SeedSweep(Case source, int seeds, List<String> failures, String promise) {
  private static final int SEEDS_OF_SOLUTION = 20;
  private static final int SEEDS_OF_MUTANT = 10;
  private static final int MIN_FAILURES = 9;

  /** Copies the list. */
  public SeedSweep {
    failures = List.copyOf(failures);
  }

  static SeedSweep of(Case source, Judge judge) throws InterruptedException {
    int seeds = source.kind() == Kind.SOLUTION ? SEEDS_OF_SOLUTION : SEEDS_OF_MUTANT;
    Exercise all = source.exercise().onOurSolution();
    List<String> failures = new ArrayList<>();
    Optional<Exercise> lastFailed = Optional.empty(); // its group is tried first
    String promise = "";
    for (long seed = 1; seed <= seeds; seed++) {
      SuiteVerdict verdict = judge.glance(lastFailed.orElse(all), source.text(), seed);
      if (verdict.passed() && lastFailed.isPresent()) {
        verdict = judge.glance(all, source.text(), seed);
      }
      if (!verdict.problems().isEmpty()) {
        throw new ExerciseException(source.name() + ": " + verdict.problems().get(0));
      }
      if (!verdict.passed()) {
        SuiteVerdict.Test failed = verdict.firstFailure().orElseThrow();
        promise = failures.isEmpty() ? promiseIn(failed.failure().orElseThrow().text()) : promise;
        failures.add(source.isRight() ? failed.group() + " with seed " + seed : failed.group());
        lastFailed = Optional.of(all.only(failed.group()));
      }
    }
    return new SeedSweep(source, seeds, failures, promise);
  }

  private static String promiseIn(String failure) {
    return PromiseText.quotedPromiseIn(failure)
        .or(() -> failure.lines().findFirst())
        .orElse("");
  }

  /** True if it failed as often as it should. */
  public boolean isAsExpected() {
    return source.isRight() ? failures.isEmpty() : failures.size() >= MIN_FAILURES;
  }

  /** {@code p1-store, mutant: It forgets its vote: fails with 9 of 10 seeds (level4; "…")}. */
  public String text() {
    String where =
        failures.stream().distinct().collect(Collectors.joining(", ", " (", "; " + promise + ")"));
    return source.name() + ": fails with " + failures.size() + " of " + seeds + " seeds"
        + (failures.isEmpty() ? "" : where) + (isAsExpected() ? "" : ": NOT AS IT MUST BE");
  }
}
