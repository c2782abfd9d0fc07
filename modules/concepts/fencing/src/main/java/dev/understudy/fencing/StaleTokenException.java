package dev.understudy.fencing;

/** A write was refused and changed nothing, because the storage has seen a higher fencing token. */
public final class StaleTokenException extends RuntimeException {
  private static final long serialVersionUID = 1;

  StaleTokenException(long token, long highest) {
    super("the token " + token + " is stale, because the storage has seen " + highest
        + ": the writer was replaced, and must stop until it has a new token");
  }
}
