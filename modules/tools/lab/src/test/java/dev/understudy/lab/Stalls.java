package dev.understudy.lab;

import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.cli.Exit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Repeats what has timed out on a busy machine, and nothing else. Each repeat shows in the log. */
public final class Stalls {
  private static final int MAX_ATTEMPTS = 6; // of about 10 s each
  private static final Pattern TIMEOUT = Pattern.compile(String.join(
      "|",
      "no answer within \\d+", // an operation of a client
      "no member answers, so nothing was done", // its connection
      "no leader answered", // a backup
      " after \\d+ s: .*Then repeat the command", // a step of an operator
      "accepts a new leader: .*Then repeat the command")); // a promotion

  private Stalls() {}

  /** The first result of a command that is no timeout, or else the last one. */
  public static Result repeatCommand(String what, Supplier<Result> command) {
    return repeatCommand(what, command, System.out::println);
  }

  static Result repeatCommand(String what, Supplier<Result> command, Consumer<String> log) {
    for (int attempt = 1; ; attempt++) {
      Result result = command.get();
      boolean gaveUp = result.status() == Exit.DOES_NOT_HOLD || result.status() == Exit.UNKNOWN;
      if (!gaveUp || !shouldRepeat(what, attempt, result.err(), log)) {
        return result;
      }
    }
  }

  /** The same for a result whose text tells of a timeout, such as an outcome or an exception. */
  public static <T> T repeat(String what, Supplier<T> action) {
    for (int attempt = 1; ; attempt++) {
      T result = action.get();
      if (!shouldRepeat(what, attempt, String.valueOf(result), System.out::println)) {
        return result;
      }
    }
  }

  private static boolean shouldRepeat(
      String what, int attempt, String complaint, Consumer<String> log) {
    if (attempt == MAX_ATTEMPTS || !TIMEOUT.matcher(complaint).find()) {
      return false;
    }
    log.accept("REPEATED %.100s: %s".formatted(what, complaint.strip()));
    return true;
  }
}
