package dev.understudy.coach;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.coach.Verdict.Failure;
import dev.understudy.display.Display;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns the exception of a test into a failure that helps the learner. */
final class Failures {
  private static final int LAST_LINES = 20;

  private Failures() {}

  /**
   * Describes a failure.
   *
   * @param thrown the exception of the test; null if it is unknown
   * @param className the class under test
   * @param title the title of the picture
   */
  static Failure of(Throwable thrown, String className, String title) {
    if (thrown == null) {
      return Failure.plain("the test failed without a message", "");
    }
    String place = place(thrown, className);
    if (!(thrown instanceof TrialFailure failure)) {
      return Failure.plain(String.valueOf(thrown), place);
    }
    Trace trace = failure.trace();
    return new Failure(
        failure.getMessage(),
        Optional.of(failure.seed()),
        place,
        trace.last(LAST_LINES).stream().map(Trace::line).collect(Collectors.joining("\n")),
        trace.events().isEmpty()
            ? ""
            : Display.diagram(
                    trace, failure.drawn().withTitle(title + Seeds.caption(failure.seed())))
                .explaining(failure.getMessage())
                .svg());
  }

  /** The line of the class under test that was running, from the deepest cause that has one. */
  static String place(Throwable thrown, String className) {
    String place = "";
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      String found = place(cause.getStackTrace(), className);
      place = found.isEmpty() ? place : found;
    }
    return place;
  }

  static String place(StackTraceElement[] frames, String className) {
    return Arrays.stream(frames)
        .filter(frame -> frame.getClassName().equals(className)
            || frame.getClassName().startsWith(className + "$"))
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }
}
