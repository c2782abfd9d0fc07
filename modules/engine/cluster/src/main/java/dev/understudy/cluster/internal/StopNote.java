package dev.understudy.cluster.internal;

import java.util.Optional;

/** Writes and reads the note of a node that an exception has stopped. */
public final class StopNote {
  private static final String PREFIX = "stops: ";

  private StopNote() {}

  public static String of(Throwable reason) {
    return PREFIX + reason.getMessage();
  }

  /** The message of the exception; empty for any other note. */
  public static Optional<String> reasonIn(String remark) {
    return remark.startsWith(PREFIX)
        ? Optional.of(remark.substring(PREFIX.length()))
        : Optional.empty();
  }
}
