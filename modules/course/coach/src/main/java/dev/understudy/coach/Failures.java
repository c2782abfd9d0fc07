package dev.understudy.coach;

import dev.understudy.chaos.internal.Evidence;
import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.display.Display;
import dev.understudy.display.SpaceTimeDiagram;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the exception of a test into a failure that helps the learner. */
final class Failures {
  private Failures() {}

  /**
   * Describes a failure.
   *
   * @param className the class under test
   * @param title the title of the picture
   * @param run the run that was being played
   */
  static Failure of(Throwable thrown, String className, String title, Optional<RunName> run) {
    String place = place(thrown, className);
    if (!(thrown instanceof TrialFailure failure)) {
      return Failure.plain(String.valueOf(thrown), place, run);
    }
    Evidence evidence = new Evidence(failure.trace(), failure);
    String caption = title + Seeds.caption(failure.seed());
    SpaceTimeDiagram picture = failure.isSelected()
        ? Display.diagram(failure.trace(), caption).explaining(null)
        : evidence.picture(caption);
    return new Failure(
        failure.getMessage(),
        Optional.of(failure.seed()),
        place,
        evidence.text(),
        failure.trace().events().isEmpty() ? "" : picture.svg(),
        run.map(RunName::toString).orElse(""));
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
        .filter(frame -> isLearners(frame, className))
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }

  /** The learner's other classes, such as that of an earlier exercise, are in the same package. */
  static boolean isLearners(StackTraceElement frame, String className) {
    String outer = frame.getClassName().split("\\$", 2)[0];
    boolean isTest =
        Stream.of("Trial", "Replay", "Finale").anyMatch(end -> outer.equals(className + end));
    return frame.getLineNumber() > 0
        && (frame.getClassName().equals(className)
            || outer.equals(className)
            || (!isTest && isNeighbour(outer, className)));
  }

  /** Our own packages hold no learner's classes, only the test classes of our own tests. */
  private static boolean isNeighbour(String one, String other) {
    return !one.startsWith("dev.understudy.") && packageOf(one).equals(packageOf(other));
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.') + 1);
  }
}
