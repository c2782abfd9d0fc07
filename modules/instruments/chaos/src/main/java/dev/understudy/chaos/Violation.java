package dev.understudy.chaos;

import dev.understudy.chaos.internal.Unexpected;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.ClusterWords;
import java.time.Duration;
import java.util.regex.Pattern;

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

  /** Capital letters and digits, or a single letter that is not a word. */
  private static final Pattern NUMBER = Pattern.compile("([A-Z]+[0-9]+|[B-HJ-Z])(-[A-Z])?");

  /** JShell throws this in place of running code that does not compile at present. */
  private static final String UNCOMPILED = "jdk.jshell.spi.SPIResolutionException";

  /**
   * Creates a violation from an exception of a run. Code of a notebook that no longer compiles
   * breaks no promise: its exception is thrown on, so that the notebook explains it.
   */
  public static Violation of(Throwable thrown, Duration at) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof InvariantBroken broken) {
        return new Violation(nameOf(broken.invariant()), broken.getMessage(), at);
      }
    }
    Throwable root = Unexpected.in(thrown).orElseThrow();
    if (root.getClass().getName().equals(UNCOMPILED)) {
      throw (RuntimeException) root;
    }
    return new Violation(
        CRASHED + " " + root.getClass().getSimpleName(),
        "X no node throws an exception" + ClusterWords.BUT + root,
        at);
  }

  /** The number at the beginning of the text, or the whole text if there is none. */
  private static String nameOf(String invariant) {
    String first = invariant.split(" ", 2)[0];
    return NUMBER.matcher(first).matches() ? first : invariant;
  }

  /** The promise alone. */
  String promise() {
    return invariant.startsWith(CRASHED + " ")
        ? NO_EXCEPTION
        : words.substring(0, words.indexOf(ClusterWords.BUT));
  }

  /** What was found instead. */
  String found() {
    return words.substring(words.indexOf(ClusterWords.BUT) + ClusterWords.BUT.length());
  }

  /** True if both break the same promise. */
  public boolean isLike(Violation other) {
    return invariant.equals(other.invariant);
  }
}
