package dev.understudy.coach;

/** An exercise or its files are invalid. The message is one line and says what to do. */
public final class ExerciseException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception whose message says what was wrong, what was expected and what to do. */
  public ExerciseException(String message) {
    super(message);
  }

  /** The same, with the cause. */
  public ExerciseException(String message, Throwable cause) {
    super(message, cause);
  }
}
