package dev.understudy.coach;

import dev.understudy.coach.Verdict.Failure;
import dev.understudy.display.Display;
import java.util.Arrays;
import java.util.Optional;

/** Turns the exception of a test into a failure that helps the learner. */
final class Failures {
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
    Evidence evidence = new Evidence(failure.trace(), failure.getMessage());
    String caption = title + Seeds.caption(failure.seed());
    String picture = failure
        .drawn()
        .map(options -> Display.diagram(failure.trace(), options.withTitle(caption)))
        .map(diagram -> diagram.explaining(failure.getMessage()).svg())
        .orElseGet(() -> evidence.picture(caption, failure.getMessage()));
    return new Failure(
        failure.getMessage(),
        Optional.of(failure.seed()),
        place,
        evidence.text(),
        failure.trace().events().isEmpty() ? "" : picture);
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
