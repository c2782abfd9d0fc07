package dev.understudy.checker.internal;

import dev.understudy.checker.Verdict;

/**
 * A reason why a drill has not passed.
 *
 * @param isUndecided true if a check gave up, and false if a promise is broken
 */
public record Objection(String text, boolean isUndecided) {
  /** A broken promise. */
  public static Objection broken(String text) {
    return new Objection(text, false);
  }

  /** A verdict other than "linearizable". */
  public static Objection of(Verdict verdict) {
    return new Objection(verdict.text(), verdict instanceof Verdict.Unknown);
  }
}
