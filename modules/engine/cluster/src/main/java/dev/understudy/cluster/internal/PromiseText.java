package dev.understudy.cluster.internal;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Writes and reads the two sentences for a broken promise: the message of an exception, and the report for
 * a learner. Violations and the verdicts of exercises carry them only as text.
 */
public final class PromiseText {
  private static final String BUT = " — but "; // the playground's script repeats it
  private static final String WE_PROMISED = "We promised ";
  private static final String REPORT_BUT = ", but ";

  /** Capital letters and digits, or a single letter that is not a word. */
  private static final Pattern LABEL = Pattern.compile("(?:[A-Z]+\\d+|[B-HJ-Z])(?:-[A-Z])?");

  private static final Pattern MESSAGE = Pattern.compile("^(?:" + LABEL + " )?(.*?)" + BUT);
  private static final Pattern REPORT = Pattern.compile(WE_PROMISED + "(\".*?\")" + REPORT_BUT);

  private PromiseText() {}

  /** The label at the beginning of a promise, such as "R1", or the whole promise if it has none. */
  public static String nameOf(String promise) {
    String first = promise.split(" ", 2)[0];
    return LABEL.matcher(first).matches() ? first : promise;
  }

  public static String message(String promise, String found) {
    return promise + BUT + found;
  }

  public static String promiseIn(String message) {
    return message.substring(0, message.indexOf(BUT));
  }

  public static String foundIn(String message) {
    return message.substring(message.indexOf(BUT) + BUT.length());
  }

  public static String report(String promise, String found) {
    return WE_PROMISED + "\"" + promise + "\"" + REPORT_BUT + found;
  }

  /** Turns a message into a report without the label. Any other text stays as it is. */
  public static String asReport(String text) {
    return MESSAGE.matcher(text).replaceFirst(report("$1", ""));
  }

  /** The text from its report on, or all of it if it has none. */
  public static String fromReport(String text) {
    return text.substring(Math.max(0, text.indexOf(WE_PROMISED)));
  }

  /** The promise of the first report in a text, in quotes. */
  public static Optional<String> quotedPromiseIn(String text) {
    return REPORT.matcher(text).results().findFirst().map(report -> report.group(1));
  }
}
