package dev.understudy.sim.internal;

/** The reasons for a lost message that code tells apart. Listeners and traces carry only the text. */
public enum DropReason {
  /** Its sender or its receiver crashed. */
  CRASHED("crashed"),

  /** It went to a node of a cluster that did not listen yet. */
  NOT_STARTED("not started");

  private static final String DROPPED = " dropped: ";

  private final String text;

  DropReason(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  public boolean is(String reason) {
    return reason.equals(text);
  }

  /** Adds any reason to the line of a lost message. */
  public static String appendTo(String line, String reason) {
    return line + DROPPED + reason;
  }

  /** The line of an event without such a reason. */
  public static String removeFrom(String line) {
    return line.replaceAll(DROPPED + ".*", "");
  }
}
