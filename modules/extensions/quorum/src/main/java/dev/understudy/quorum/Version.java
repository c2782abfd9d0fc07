package dev.understudy.quorum;

import java.util.Comparator;

/**
 * Orders the writes of a key. Versions are unique, because they include the client and its number
 * for the write. The counter makes a write later than all that had ended before it began.
 *
 * @param counter one more than the highest that the coordinator of the write has found
 * @param client the client that wrote
 * @param sequence the client's number for the write
 */
public record Version(long counter, String client, long sequence) implements Comparable<Version> {
  /** The version of a key that was never written. */
  public static final Version NONE = new Version(0, "", 0);

  private static final Comparator<Version> ORDER = Comparator.comparingLong(Version::counter)
      .thenComparing(Version::client)
      .thenComparingLong(Version::sequence);

  @Override
  public int compareTo(Version other) {
    return ORDER.compare(this, other);
  }

  /** True if both are versions of the same write. */
  boolean isOfSameWrite(Version other) {
    return client.equals(other.client) && sequence == other.sequence;
  }
}
