package dev.understudy.chaos.internal;

import dev.understudy.chaos.Violation;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.InvariantBroken;

/**
 * A run whose history the checker could not judge. It does not pass, and it does not count against
 * the protocol: it ends with a promise of its own, which reports turn into "unknown".
 */
public final class Undecided {
  /** The promise that such a run ends with. */
  public static final String PROMISE = "the checker reaches a verdict";

  private Undecided() {}

  /** Throws unless the history is linearizable, with {@code promise} only if it is known not to be. */
  public static void requireLinearizable(Verdict verdict, String promise) {
    requireVerdict(verdict);
    InvariantBroken.unless(verdict instanceof Verdict.Linearizable, promise, verdict::text);
  }

  /** Throws if the verdict is unknown. */
  public static void requireVerdict(Verdict verdict) {
    if (verdict instanceof Verdict.Unknown unknown) {
      throw new InvariantBroken(
          PROMISE, "it is unknown whether the history is linearizable: " + unknown.reason());
    }
  }

  /** True if a run ended with this only because the checker gave up. */
  public static boolean is(Violation violation) {
    return isPromise(violation.invariant());
  }

  /** True for the promise that such a run ends with. */
  public static boolean isPromise(String promise) {
    return promise.equals(PROMISE);
  }
}
