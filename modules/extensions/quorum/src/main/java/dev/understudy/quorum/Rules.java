package dev.understudy.quorum;

import java.time.Duration;

/**
 * The number of copies, and how many nodes take part in reads and writes.
 *
 * @param n the number of copies of each key
 * @param r the number of owners that must answer a read
 * @param w the number of owners that must have a write on their disks before it is acknowledged
 * @param repair when a read updates owners with an old copy
 * @param isSloppy whether another node replaces a silent owner
 * @param compareEvery how often each node compares its copies with those of another one; zero for
 *     never
 * @param tombstonesStay how long a tombstone is kept at least after a delete, by wall clocks
 */
public record Rules(
    int n,
    int r,
    int w,
    Repair repair,
    boolean isSloppy,
    Duration compareEvery,
    Duration tombstonesStay) {
  /** When a read writes the newest copy that it saw to those who had an older one. */
  public enum Repair {
    /** Never. */
    NONE,
    /** After the client has got its answer, without waiting for confirmations. */
    LATER,
    /** Before the client gets its answer: until as many nodes have the copy as a write requires. */
    FIRST
  }

  public Rules {
    if (n < 1) {
      throw new IllegalArgumentException("n is " + n + ": give 1 or more");
    }
    check("r", r, n);
    check("w", w, n);
    if (repair == null) {
      throw new IllegalArgumentException("repair is null: give NONE, LATER or FIRST");
    }
    check("compareEvery", compareEvery);
    check("tombstonesStay", tombstonesStay);
  }

  /**
   * Strict quorums, repair before the answer, a comparison every second, tombstones for ten days.
   */
  public static Rules of(int n, int r, int w) {
    return new Rules(n, r, w, Repair.FIRST, false, Duration.ofSeconds(1), Duration.ofDays(10));
  }

  /** A copy with this kind of repair. */
  public Rules repair(Repair other) {
    return new Rules(n, r, w, other, isSloppy, compareEvery, tombstonesStay);
  }

  /** A copy in which other nodes replace silent owners. */
  public Rules sloppy() {
    return new Rules(n, r, w, repair, true, compareEvery, tombstonesStay);
  }

  /** A copy with another time between comparisons; zero for none. */
  public Rules compareEvery(Duration other) {
    return new Rules(n, r, w, repair, isSloppy, other, tombstonesStay);
  }

  /** A copy with another lifetime of tombstones. */
  public Rules tombstonesStay(Duration other) {
    return new Rules(n, r, w, repair, isSloppy, compareEvery, other);
  }

  /**
   * True if every r owners have a node in common with every w of them, so that each read meets each
   * write (Q1).
   */
  public boolean readsSeeWrites() {
    return r + w > n;
  }

  /** True if any two groups of w owners have a node in common (Q1). */
  public boolean writesMeet() {
    return 2 * w > n;
  }

  /**
   * True if reads and writes are linearizable, whatever messages are lost or late and whichever
   * nodes are down (K1).
   */
  public boolean isLinearizable() {
    return givesOneVersion() && repair == Repair.FIRST;
  }

  /** True if a write has one version, however often and wherever its client retries (K2). */
  public boolean givesOneVersion() {
    return readsSeeWrites() && !isSloppy;
  }

  /** The rules in one line: "N=3 R=2 W=2, repair FIRST". */
  @Override
  public String toString() {
    return "N=" + n + " R=" + r + " W=" + w + ", repair " + repair + (isSloppy ? ", sloppy" : "");
  }

  private static void check(String what, int value, int n) {
    if (value < 1 || value > n) {
      throw new IllegalArgumentException(
          what + " is " + value + ", of " + n + " copies: give 1 to " + n);
    }
  }

  private static void check(String what, Duration value) {
    if (value == null || value.isNegative()) {
      throw new IllegalArgumentException(what + " is " + value + ": give zero or more");
    }
  }
}
