package dev.understudy.coach.internal;

/** The text of a failure, for people. */
public final class FailureText {
  private FailureText() {}

  /** The text without the label of its promise, which the page of an exercise does not use. */
  public static String plain(String failure) {
    return failure.replaceFirst(
        "^(?!java\\.|a node threw)(?:(?:[A-Z]+\\d+|[B-HJ-Z])(?:-[A-Z])? )?(.*?) — but ",
        "We promised \"$1\", but ");
  }

  /** The text without the story that precedes the promise in a project. */
  public static String promise(String failure) {
    return failure.substring(Math.max(0, failure.indexOf("We promised")));
  }

  /** The first line. If it ends in a colon, the lines that it announces are joined to it. */
  public static String headline(String text) {
    String first = text.lines().findFirst().orElse("").strip();
    return (first.endsWith(":") ? text.strip() : first)
        .replaceAll("(?<!:)\n", "; ")
        .replaceAll("\\s+", " ");
  }
}
