package dev.understudy.sockets.internal.process;

import java.util.Optional;

/** Tells whether the running task, or else the test, is in a static initializer. */
final class Initializers {
  /** A look at the stack costs as much as a hundred random numbers, so a loop is soon trusted. */
  private static final int MAX_LOOKS = 1000;

  private long moment;
  private int looks; // in this moment, and without finding an initializer

  /** {@code now} must grow with each task, and with each class that is loaded. */
  boolean isRunning(long now) {
    if (now != moment) {
      moment = now;
      looks = 0;
    }
    boolean isRunning = looks < MAX_LOOKS && running().isPresent();
    looks = isRunning ? 0 : Math.min(looks + 1, MAX_LOOKS);
    return isRunning;
  }

  /** The class whose initializer is on the stack. */
  static Optional<String> running() {
    return StackWalker.getInstance()
        .walk(frames -> frames
            .takeWhile(Initializers::isInTask)
            .filter(frame -> frame.getMethodName().equals("<clinit>"))
            .map(StackWalker.StackFrame::getClassName)
            .findFirst());
  }

  /** False for the frame that runs a task. Those below it belong to the test. */
  static boolean isInTask(StackWalker.StackFrame frame) {
    return !frame.getClassName().equals("dev.understudy.sim.Turning");
  }
}
