package dev.understudy.chaos;

import dev.understudy.chaos.internal.Unexpected;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.PromiseText;
import java.time.Duration;

/**
 * A broken promise.
 *
 * @param invariant its number, such as "R1"; if it has none its text, such as "Election Safety
 *     (§5.2)"; for any other exception {@link #CRASHED} and the type of the exception
 * @param words the promise, and what was found instead
 * @param at when it was noticed
 */
public record Violation(String invariant, String words, Duration at) {
  /** Stands in place of a number for exceptions that do not report a broken invariant. */
  public static final String CRASHED = "X";

  static final String NO_EXCEPTION = "nothing throws an exception";

  /** JShell throws this in place of running code that does not compile at present. */
  private static final String UNCOMPILED = "jdk.jshell.spi.SPIResolutionException";

  /**
   * Creates a violation from an exception of a run. Code of a notebook that no longer compiles
   * breaks no promise: its exception is thrown on, so that the notebook explains it.
   */
  public static Violation of(Throwable thrown, Duration at) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof InvariantBroken broken) {
        return new Violation(PromiseText.nameOf(broken.invariant()), broken.getMessage(), at);
      }
    }
    Throwable root = Unexpected.in(thrown).orElseThrow();
    if (root.getClass().getName().equals(UNCOMPILED)) {
      throw (RuntimeException) root;
    }
    return new Violation(
        CRASHED + " " + root.getClass().getSimpleName(),
        PromiseText.message("X no node throws an exception", root.toString()),
        at);
  }

  /** The promise alone. */
  String promise() {
    return invariant.startsWith(CRASHED + " ") ? NO_EXCEPTION : PromiseText.promiseIn(words);
  }

  /** What was found instead. */
  String found() {
    return PromiseText.foundIn(words);
  }

  /** True if both break the same promise. */
  public boolean isLike(Violation other) {
    return invariant.equals(other.invariant);
  }
}
