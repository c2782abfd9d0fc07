package dev.understudy.lab.cli;

import java.util.Locale;

/** The verdict of a command. Its last line, its JSON and its exit code all derive from this value. */
public enum Judgement {
  HOLDS("holds", Exit.HOLDS),
  BROKEN("DOES NOT HOLD", Exit.DOES_NOT_HOLD),
  UNKNOWN("unknown", Exit.UNKNOWN),
  /** Nothing was broken until the user stopped the work. */
  INTERRUPTED("unknown", Exit.INTERRUPTED);

  private final String word;
  private final int exit;

  Judgement(String word, int exit) {
    this.word = word;
    this.exit = exit;
  }

  /** One broken promise decides, however early the search ended. Only a complete one can hold. */
  public static Judgement of(boolean isBroken, boolean isComplete) {
    if (isBroken) {
      return BROKEN;
    }
    return isComplete ? HOLDS : UNKNOWN;
  }

  /** The verdict of work that is complete. */
  public static Judgement of(boolean holds) {
    return holds ? HOLDS : BROKEN;
  }

  /** The last line of a report. */
  public String line(String reason) {
    return word + ": " + (this == INTERRUPTED ? "interrupted; until then " : "") + reason;
  }

  public String word() {
    return word;
  }

  /** The value of the field "verdict" in JSON. */
  public String json() {
    return word.toLowerCase(Locale.ROOT);
  }

  public int exit() {
    return exit;
  }
}
