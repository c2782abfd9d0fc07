package dev.understudy.cluster.internal;

import dev.understudy.cluster.Outcome;
import java.util.Locale;
import java.util.Optional;

/** Writes and reads the text of an {@link Outcome}, which is all that a stored trace has of it. */
public final class OutcomeText {
  private static final String OK = "ok(";
  private static final String UNKNOWN = "unknown";

  private OutcomeText() {}

  public static String ok(Object value) {
    return OK + value + ")";
  }

  public static String fail(String reason) {
    return "fail(" + reason + ")";
  }

  public static String unknown(String reason) {
    return UNKNOWN + "(" + reason + ")";
  }

  /** The text of the result; empty unless the outcome is a success. */
  public static Optional<String> valueIn(String outcome) {
    return outcome.startsWith(OK) && outcome.endsWith(")")
        ? Optional.of(outcome.substring(OK.length(), outcome.length() - 1))
        : Optional.empty();
  }

  /** Ignores case, because a node may trace an outcome of its own type. */
  public static boolean isUnknown(String outcome) {
    return outcome.toLowerCase(Locale.ROOT).startsWith(UNKNOWN);
  }
}
