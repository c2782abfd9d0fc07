package dev.understudy.lab.cli;

/** A check could not be completed, and has seen no broken promise. The message is one line. */
public final class NoVerdict extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NoVerdict(String message) {
    super(message);
  }
}
