package dev.understudy.storage.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the message with which a run on a faulty disk reports a broken promise. The
 * released classes throw a plain {@link AssertionError}, which carries only text.
 *
 * @param label the label of the first promise that the message names, such as "W1"
 */
public record BrokenCheck(String label, String found) {
  private static final String SEPARATOR = ": ";
  private static final Pattern MESSAGE =
      Pattern.compile("([A-Z]\\d+)[^:]*" + SEPARATOR + "(.*)", Pattern.DOTALL);

  /** Throws unless the promises hold. The details fill the format {@code found}. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a new dependency
  public static void require(boolean holds, String promises, String found, Object... details) {
    if (!holds) {
      throw new AssertionError(promises + SEPARATOR + found.formatted(details));
    }
  }

  /** Empty if the error names no label. */
  public static Optional<BrokenCheck> in(AssertionError error) {
    Matcher message = MESSAGE.matcher(String.valueOf(error.getMessage()));
    return message.matches()
        ? Optional.of(new BrokenCheck(message.group(1), message.group(2)))
        : Optional.empty();
  }
}
