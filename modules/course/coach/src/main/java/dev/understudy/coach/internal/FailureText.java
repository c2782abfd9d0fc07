package dev.understudy.coach.internal;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.sim.SimulationFailure;
import dev.understudy.sim.internal.VerticleFailure;

/** Writes and reads the failures and problems of a verdict, which carries them only as text. */
public final class FailureText {
  /** Begins a failure that is an exception, and not a broken promise. */
  private static final String NODE_THREW = "a node threw";

  private static final String DISK_LANE = TracedDisk.CACHE;
  private static final String COMPILE_ERROR = ": error: ";

  private FailureText() {}

  /** The text for a failed run, with its seed and time. */
  public static String of(SimulationFailure failure) {
    return VerticleFailure.reworded(
        failure.getMessage(), NODE_THREW + " an exception: ", InvariantBroken.class);
  }

  /** A problem in the form that javac prints. */
  public static String compileError(String place, String message) {
    return place + COMPILE_ERROR + message;
  }

  public static boolean isCompileError(String problem) {
    return problem.contains(COMPILE_ERROR);
  }

  /** True if the picture of a failure shows a {@link TracedDisk}, and so no cluster. */
  public static boolean showsDiskAlone(String picture) {
    return picture.contains(DISK_LANE);
  }

  /** The text without the label of its promise, which the page of an exercise does not use. */
  public static String plain(String failure) {
    boolean isException = failure.startsWith("java.") || failure.startsWith(NODE_THREW);
    return isException ? failure : PromiseText.asReport(failure);
  }

  /** The text without the story that precedes the promise in a project. */
  public static String promise(String failure) {
    return PromiseText.fromReport(failure);
  }

  /** The first line. If it ends in a colon, the lines that it announces are joined to it. */
  public static String headline(String text) {
    String first = text.lines().findFirst().orElse("").strip();
    return (first.endsWith(":") ? text.strip() : first)
        .replaceAll("(?<!:)\n", "; ")
        .replaceAll("\\s+", " ");
  }
}
