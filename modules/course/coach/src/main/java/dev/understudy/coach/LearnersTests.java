package dev.understudy.coach;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.coach.SkippedTests.Skipped;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The JUnit tests and jqwik properties of a learner, for a suite that judges tests. */
public final class LearnersTests {
  /**
   * What the tests did in one run.
   *
   * @param firstFailure the name, message and shrunk sample of the first test that failed
   * @param ran how many test methods ran to a verdict
   * @param skipped the name of each one that did not run or does not count, with the remedy; empty
   *     after a failure
   */
  public record Outcome(Optional<String> firstFailure, int ran, List<String> skipped) {}

  private final Class<?> type;
  private final long seed;
  private final CatchSearch catches;

  private LearnersTests(Class<?> type, long seed) {
    this.type = type;
    this.seed = seed;
    catches = new CatchSearch(type, seed);
  }

  /**
   * Like {@link Trial#withSeeds}, for a story that runs the tests of this class and its nested
   * classes. Their class files must be in a folder.
   *
   * @throws TrialFailure for the first seed with which the story throws {@link InvariantBroken}
   */
  public static void withSeeds(int many, Class<?> type, Consumer<LearnersTests> story) {
    Search.current().play(many, (seed, number) -> {
      try {
        story.accept(new LearnersTests(type, seed));
        return false;
      } catch (InvariantBroken broken) {
        throw TrialFailure.showing(
            broken.getMessage() + "\n[seed " + seed + "]", new Trace(seed, List.of(), 0));
      }
    });
  }

  /** The seed of every property. */
  public long seed() {
    return seed;
  }

  /**
   * Loads the tests again, so that no static field remembers an earlier call, and runs them with
   * {@code assert} enabled. A failure also names what the test mixes up of JUnit and jqwik.
   */
  public Outcome run() {
    TestsRun run = new TestsRun(type, seed, TestsRun.Role.SEARCH, any -> true);
    run.play();
    return run.failure()
        .map(failed ->
            new Outcome(Optional.of(failed.text() + failed.mixUps()), run.ran(), List.of()))
        .orElseGet(() -> new Outcome(
            Optional.empty(),
            run.ran(),
            run.skipped().stream().map(Skipped::text).toList()));
  }

  /**
   * Runs the tests on a broken subject, as often as it takes. A failure counts only if the flaw
   * causes it, and a test that never ends is left out. The subject must carry a right one along,
   * and call {@link #onCall} and {@link #showsFlaw}.
   */
  public Outcome runOnBroken() {
    return catches.run();
  }

  /** Reports a call of the broken subject. Throws an {@link Error} if the calling test must end. */
  public void onCall() {
    catches.current().onCall();
  }

  /**
   * Reports that the broken subject and the right one differ in an answer to a test.
   *
   * @return true if the test gets the wrong answer, and false if it must get the right one
   */
  public boolean showsFlaw() {
    return catches.current().showsFlaw();
  }
}
