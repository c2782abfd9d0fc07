package dev.understudy.notebook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of a cell. Its printed output went to the {@link OutputListener}. */
public sealed interface CellResult {

  /**
   * The last expression had a value. {@code content} has its renderings by MIME type, the richest
   * first.
   */
  record Value(Map<String, String> content) implements CellResult {
    /** Keeps the order of the renderings. */
    public Value {
      content = new LinkedHashMap<>(content);
    }
  }

  /**
   * The cell succeeded without a value: it ended with a declaration, a statement or {@code null}.
   */
  record Nothing() implements CellResult {}

  /**
   * The cell did not compile, or it threw an exception.
   *
   * @param name the class of the exception, or {@code CompilationError}
   * @param message its message, in one or more lines; may be empty
   * @param traceback the lines to print: the error, and the stack frames in cells only
   */
  record Failure(String name, String message, List<String> traceback) implements CellResult {
    /** Copies the traceback. */
    public Failure {
      traceback = List.copyOf(traceback);
    }

    /** True if it shows as its message, without a class name and a stack trace. */
    boolean isSentence() {
      return !message.isBlank() && String.join("\n", traceback).startsWith(message);
    }
  }

  /**
   * Somebody called {@link CellEngine#interrupt()}.
   *
   * @param stillRunning whether the cell's code could not be stopped and was left behind in its thread
   */
  record Interrupted(boolean stillRunning) implements CellResult {}

  /**
   * The cell exceeded its time limit.
   *
   * @param limit the limit, in real time
   * @param stillRunning whether the cell's code could not be stopped and was left behind in its
   *     thread
   */
  record TimedOut(Duration limit, boolean stillRunning) implements CellResult {}

  /** This result as a failure, or null if the cell succeeded. */
  default Failure asFailure() {
    if (this instanceof Failure failure) {
      return failure;
    }
    if (this instanceof Interrupted interrupted) {
      return cut("Interrupted", "the cell was interrupted", interrupted.stillRunning());
    }
    if (this instanceof TimedOut timedOut) {
      String text = "the cell ran longer than " + timedOut.limit().toMillis() + " ms";
      return cut("TimedOut", text, timedOut.stillRunning());
    }
    return null;
  }

  private static Failure cut(String name, String message, boolean stillRunning) {
    List<String> lines = new ArrayList<>(List.of(name + ": " + message));
    if (stillRunning) {
      lines.add(
          "Its code could not be stopped and still runs in its own thread: restart the kernel.");
    }
    return new Failure(name, message, lines);
  }
}
