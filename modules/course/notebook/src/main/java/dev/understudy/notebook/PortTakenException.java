package dev.understudy.notebook;

/** Another program uses the requested port. */
public final class PortTakenException extends NotebookException {
  private static final long serialVersionUID = 1;

  /** Creates the exception for this port. */
  public PortTakenException(int port, Throwable cause) {
    super(
        "Port " + port
            + " is taken by another program: give another one, or none to get a free one",
        cause);
  }
}
