package dev.understudy.coach;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.coach.SuiteVerdict.Failure;
import java.util.Optional;

/** Runs the body of a test as a judge does: first the search, and then a replay of its failure. */
final class Replays {
  private Replays() {}

  static Failure search(Runnable test) {
    return run(Optional.empty(), test).orElseThrow();
  }

  static Optional<Failure> replay(Failure reported, Runnable test) {
    return run(Optional.of(RunName.parse(reported.run())), test);
  }

  private static Optional<Failure> run(Optional<RunName> replayed, Runnable test) {
    try (Search search = Search.open(replayed, Origin.WITHOUT_SOURCE)) {
      return Optional.of(catchThrowable(test::run))
          .filter(thrown -> !(thrown instanceof Search.Held))
          .map(thrown -> Failures.of(thrown, "Yours", "E00", search.running()));
    }
  }
}
