package dev.understudy.playground;

import dev.understudy.cluster.InvariantBroken;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * What went wrong in a run, and when.
 *
 * @param isError true for an exception that does not report a broken promise
 */
record Verdict(double at, String words, boolean isError) {
  static Verdict of(Throwable thrown, Duration at) {
    Throwable cause = thrown;
    while (!isPromise(cause) && cause.getCause() != null) {
      cause = cause.getCause();
    }
    String words =
        isPromise(cause) ? String.valueOf(cause.getMessage()).strip() : cause + place(cause);
    return new Verdict(Millis.of(at), words, !isPromise(cause));
  }

  /** The innermost line of the learner's code, whose class loader has no name; "" if there is none. */
  static String place(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> frame.getClassLoaderName() == null
            && frame.getModuleName() == null
            && frame.getLineNumber() > 0)
        .findFirst()
        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }

  private static boolean isPromise(Throwable thrown) {
    return thrown instanceof InvariantBroken || thrown instanceof AssertionError;
  }
}
