package dev.understudy.replication.reads;

import dev.understudy.cluster.Position;
import java.time.Duration;
import java.util.List;

/**
 * The rules for reads from replicas, one per method, so that a broken twin can omit exactly one.
 */
public class ReadRules {
  private static final double USUAL = 0.999;

  private final double slowest;

  /**
   * For clocks that lose at most a thousandth, which is twice the usual correction of computer
   * clocks.
   */
  public ReadRules() {
    this(USUAL);
  }

  /**
   * For slow clocks.
   *
   * @param slowest the minimum speed of a clock in relation to real time: more than 0, at most 1
   */
  public ReadRules(double slowest) {
    if (!(slowest > 0 && slowest <= 1)) {
      throw new IllegalArgumentException("the slowest clock runs " + slowest
          + " times as fast as time: give 0.5 for half as fast," + " at most 1");
    }
    this.slowest = slowest;
  }

  /** The maximum real duration of a time that a slow clock has measured. */
  protected Duration atMost(Duration byOurClock) {
    return Duration.ofNanos((long) StrictMath.ceil(byOurClock.toNanos() / slowest));
  }

  /** Whether an answer may include this entry. Entries that are not committed may be lost. */
  protected boolean mayShow(long index, long committed) {
    return index <= committed;
  }

  /** The entries that an answer must include. */
  protected List<Position> mustHold(List<Position> seen) {
    return seen;
  }

  /**
   * The time from which an answer grows old. It was given after the question, but nobody knows how
   * long after.
   */
  protected Duration since(Duration asked, Duration answered) {
    return asked;
  }

  /** Whether enough members, including the leader, show that there is no later leader. */
  protected boolean isConfirmed(int confirming, int members) {
    return confirming > members / 2;
  }

  /** The age that a replica reports to its downstream. */
  protected Duration told(Duration age) {
    return age;
  }

  /** The age that a replica accepts from its upstream. */
  protected Duration heard(Duration told) {
    return told;
  }
}
