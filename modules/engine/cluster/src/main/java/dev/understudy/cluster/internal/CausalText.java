package dev.understudy.cluster.internal;

import java.util.Optional;

/**
 * Writes and reads a causal context in the wish of a request and in its result, which are texts. Such
 * a request is an ordinary one in all else, so it is retried, and applied at most once. A context is a
 * word without spaces, which only {@link Leaderless} members understand.
 */
public final class CausalText {
  private static final String PREFIX = "causal-context:";

  /** The wish of a read whose result is a {@link Reading}. */
  public static final String READ = PREFIX + "?";

  /**
   * What a read has found.
   *
   * @param value null if the key has none
   * @param context the writes that the read has seen
   */
  public record Reading(String value, String context) {
    /** The reverse of {@link #text}. */
    public static Reading parse(String result) {
      String[] parts = result.split(" ", 2);
      return new Reading(parts.length == 2 ? parts[1] : null, parts[0]);
    }

    /** The result of the read. */
    public String text() {
      return value == null ? context : context + " " + value;
    }
  }

  private CausalText() {}

  /** The wish of a put or a delete that replaces just the writes of this context. */
  public static String replacing(String context) {
    return PREFIX + context;
  }

  /** The context in the wish of a write; empty if it has none. */
  public static Optional<String> contextIn(String wish) {
    return wish.startsWith(PREFIX)
        ? Optional.of(wish.substring(PREFIX.length()))
        : Optional.empty();
  }
}
