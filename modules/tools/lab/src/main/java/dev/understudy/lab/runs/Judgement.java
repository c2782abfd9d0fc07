package dev.understudy.lab.runs;

import dev.understudy.lab.cli.Exit;
import java.util.Locale;

/** The verdict of a search, with its word and its exit code. */
enum Judgement {
  HOLDS("holds", Exit.HOLDS),
  BROKEN("DOES NOT HOLD", Exit.DOES_NOT_HOLD),
  UNKNOWN("unknown", Exit.UNKNOWN);

  private final String word;
  private final int exit;

  Judgement(String word, int exit) {
    this.word = word;
    this.exit = exit;
  }

  /** One broken promise decides, however early the search ended. Only a complete one can hold. */
  static Judgement of(boolean isBroken, boolean isComplete) {
    if (isBroken) {
      return BROKEN;
    }
    return isComplete ? HOLDS : UNKNOWN;
  }

  String line(String reason) {
    return word + ": " + reason;
  }

  /** The value of the field "verdict" in JSON. */
  String json() {
    return word.toLowerCase(Locale.ROOT);
  }

  int exit() {
    return exit;
  }
}
