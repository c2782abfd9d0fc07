package dev.understudy.cluster;

import java.util.List;
import java.util.Optional;

/**
 * What a {@link Client} hears from a cluster that forgets idle clients and changes its members.
 *
 * <p>Such a cluster cannot tell the first request of a new client from the retry of a forgotten one.
 * So it executes only requests with a stamp: a log index that was committed before the operation
 * could be executed. If it has forgotten nothing after that index, the request is new.
 */
public sealed interface SessionMessage {
  /**
   * Not executed: send the request again, {@link Stamped} with this index. A negative index is a
   * ticket: it is for this operation only, and only the member that gave it executes the request.
   */
  record Stamp(long sequence, long index) implements SessionMessage {}

  /** Not executed now, and the cluster no longer knows what became of earlier attempts. */
  record Forgotten(long sequence, String reason) implements SessionMessage {}

  /** The names of the current members. */
  record Roster(List<String> members) implements SessionMessage {
    public Roster {
      members = List.copyOf(members);
    }
  }

  /** A stamp and a wish, which travel together in the wish of a request. */
  record Stamped(long index, String wish) {
    private static final String PREFIX = "since ";

    /** Reads the wish of a request; empty if it has no stamp. */
    public static Optional<Stamped> parse(String text) {
      int end = text.indexOf(' ', PREFIX.length());
      if (!text.startsWith(PREFIX) || end < 0) {
        return Optional.empty();
      }
      try {
        long index = Long.parseLong(text, PREFIX.length(), end, 10);
        return Optional.of(new Stamped(index, text.substring(end + 1)));
      } catch (NumberFormatException otherWish) {
        return Optional.empty();
      }
    }

    /** The wish for a request. */
    public String text() {
      return PREFIX + index + " " + wish;
    }
  }
}
