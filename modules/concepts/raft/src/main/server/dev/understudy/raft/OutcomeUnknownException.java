package dev.understudy.raft;

/**
 * A request may have been applied, or may still be, but at most once. Submitting it again makes a new
 * request, so read the state first unless the command can be repeated without harm.
 */
public final class OutcomeUnknownException extends RuntimeException {
  private static final long serialVersionUID = 1;

  OutcomeUnknownException(String reason) {
    super("outcome unknown: " + reason);
  }
}
