package dev.understudy.backup;

import java.time.Instant;

/**
 * A position in the log, after one commit and before the next.
 *
 * @param lsn the number of the last record before it; 0 at the beginning
 * @param checksum the checksum of that record, which covers all earlier ones; 0 at the beginning
 * @param time the time of that record, to the millisecond; 1970 at the beginning
 */
public record Point(long lsn, int checksum, Instant time) {
  /** Before the first commit. */
  public static final Point START = new Point(0, 0, Instant.EPOCH);

  /** Refuses a negative number. */
  public Point {
    if (lsn < 0) {
      throw new IllegalArgumentException("an LSN counts from 0, but this one is " + lsn);
    }
  }

  /** True if the same commits come before both. */
  public boolean isSame(Point other) {
    return lsn == other.lsn && checksum == other.checksum;
  }

  @Override
  public String toString() {
    return lsn == 0 ? "the beginning" : "record %d of %s".formatted(lsn, time);
  }
}
