package dev.understudy.cluster.internal.diagnostics;

import java.util.function.LongSupplier;

/**
 * Tells a population of messages or timers that multiplies from one that is only large. It is
 * counted once in a round, which ends when as many were handled as were counted last. Under a heavy
 * load it reaches its size in a few rounds. If it multiplies, it rises again and again.
 */
final class Growth {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final long MIN_ROUND = 32;
  private static final int RISES = 6; // each by more than a quarter
  private static final int RISES_IN_A_ROW = 4;
  private static final long MAX_SECONDS_BETWEEN_RISES = 60;

  private long second;
  private long madeInSecond;
  private long surplus; // made minus handled, in this round and second
  private long leftOfRound = MIN_ROUND;
  private long peak;
  private int rises;
  private long secondOfRise;
  private int risesInARow;
  private long firstOfRow; // the size after the first of those

  /** A population up to this size has an explanation, so reaching it is no rise. */
  void expect(long population) {
    peak = Math.max(peak, population);
  }

  /** Counts what a turn has made and handled. Returns true if a round has ended. */
  boolean add(long nanos, long made, long handled, LongSupplier population) {
    if (nanos / SECOND_NANOS != second) {
      second = nanos / SECOND_NANOS;
      madeInSecond = 0;
      surplus = 0;
    }
    madeInSecond += made;
    surplus += made - handled;
    leftOfRound -= handled;
    if (leftOfRound > 0) {
      return false;
    }
    long size = population.getAsLong();
    risesInARow = size > peak + peak / 4 ? risesInARow + 1 : 0;
    if (risesInARow > 0) {
      rises = second - secondOfRise > MAX_SECONDS_BETWEEN_RISES ? 1 : rises + 1;
      secondOfRise = second;
      firstOfRow = risesInARow == 1 ? size : firstOfRow;
      peak = size;
    }
    leftOfRound = Math.max(MIN_ROUND, size);
    surplus = 0;
    return true;
  }

  /** True if it has risen often, still does, and more than the limit were made in this second. */
  boolean keepsRising(long limit) {
    return madeInSecond > limit && hasRisenOften() && secondOfRise == second;
  }

  boolean hasRisenOften() {
    return rises >= RISES;
  }

  /** True if it has risen in every round, by this factor in all and beyond this size. */
  boolean explodes(long factor, long size) {
    return risesInARow >= RISES_IN_A_ROW && peak > size && peak / firstOfRow > factor;
  }

  long surplus() {
    return surplus;
  }
}
