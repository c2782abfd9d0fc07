package dev.understudy.notebook;

/** A notebook is invalid or cannot run here. The message says what to do. */
public class NotebookException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception whose message says what was wrong, what was expected and what to do. */
  public NotebookException(String message) {
    super(message);
  }

  /** The same, with the cause. */
  public NotebookException(String message, Throwable cause) {
    super(message, cause);
  }
}
