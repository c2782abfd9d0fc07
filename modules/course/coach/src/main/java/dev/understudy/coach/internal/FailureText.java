package dev.understudy.coach.internal;

import dev.understudy.chaos.internal.PromiseWords;
import dev.understudy.cluster.internal.ClusterWords;
import java.util.regex.Pattern;

/** The text of a failure, for people. */
public final class FailureText {
  /** Begins a failure that is an exception, and not a broken promise. */
  public static final String NODE_THREW = "a node threw";

  private FailureText() {}

  /** The text without the label of its promise, which the page of an exercise does not use. */
  public static String plain(String failure) {
    return failure.replaceFirst(
        "^(?!java\\.|" + Pattern.quote(NODE_THREW)
            + ")(?:(?:[A-Z]+\\d+|[B-HJ-Z])(?:-[A-Z])? )?(.*?)" + Pattern.quote(ClusterWords.BUT),
        PromiseWords.WE_PROMISED + "\"$1\"" + PromiseWords.BUT);
  }

  /** The text without the story that precedes the promise in a project. */
  public static String promise(String failure) {
    return failure.substring(Math.max(0, failure.indexOf(PromiseWords.WE_PROMISED)));
  }

  /** The first line. If it ends in a colon, the lines that it announces are joined to it. */
  public static String headline(String text) {
    String first = text.lines().findFirst().orElse("").strip();
    return (first.endsWith(":") ? text.strip() : first)
        .replaceAll("(?<!:)\n", "; ")
        .replaceAll("\\s+", " ");
  }
}
