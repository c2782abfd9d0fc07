package dev.understudy.choosing;

import java.util.List;

/** The description of a design is wrong. The message names the line, the field, and what is expected. */
public final class WrongDesignException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String unknown;
  private final transient List<String> known;

  WrongDesignException(int line, String message) {
    this(line, message, "", List.of());
  }

  /** The description has an unknown word; {@code known} are the valid ones. */
  WrongDesignException(int line, String message, String unknown, List<String> known) {
    super("line " + line + ": " + message);
    this.unknown = unknown;
    this.known = known;
  }

  /** The unknown word; "" if something else is wrong. */
  public String unknown() {
    return unknown;
  }

  /** The valid words in its place. */
  public List<String> known() {
    return known;
  }
}
