package dev.understudy.launch.internal;

/** Words that one of our programs prints and that the program which runs it looks for. */
public final class OutputWords {
  /** Begins a complaint of the command line, such as the last line of a member's log. */
  public static final String LAB = "lab: ";

  /** Begins the output of a notebook's cell that has answered a question correctly. */
  public static final String RIGHT = "right";

  private OutputWords() {}
}
