package dev.understudy.detection;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Learns the rhythm of the heartbeats. The level of suspicion, phi, grows with the time since the last
 * heartbeat, compared with the intervals seen before (Hayashibara et al., 2004).
 *
 * <p>If the intervals were normally distributed, a suspicion at phi 1 would be wrong in 10 % of all
 * cases, at phi 2 in 1 %, and so on. Pauses and broken links are not distributed like that: see the
 * acceptable pause.
 *
 * <p>An interval that was suspected is not learned, because the detector cannot tell a slower rhythm
 * from an outage. One outage of a minute among 1,000 intervals of a second would raise the deviation
 * to almost two seconds. At phi 8 the next crash would then be noticed after about 11 seconds instead
 * of 1.5, and each further outage would delay it more.
 *
 * <p>The price: heartbeats that become much slower from one moment to the next are suspected in every
 * interval. If you change the interval, create a new detector.
 */
public final class PhiAccrual implements FailureDetector {
  private static final int MAX_SAMPLES = 1000;
  private static final double MIN_DEVIATION = 100; // ms; regular heartbeats would have almost none

  private final double threshold;
  private final double acceptablePause; // in ms

  private final Deque<Long> intervals = new ArrayDeque<>(); // in ms
  private double sum;
  private double sumOfSquares;
  private Duration last; // null before the first heartbeat

  /**
   * Creates a detector.
   *
   * @param threshold the phi from which the process is suspected; 8 is usual
   * @param expected the expected interval, until others were seen
   * @param acceptablePause a silence that is not suspicious, such as a garbage collection
   */
  public PhiAccrual(double threshold, Duration expected, Duration acceptablePause) {
    if (!(threshold > 0) || expected.isNegative() || acceptablePause.isNegative()) {
      throw new IllegalArgumentException(
          "threshold " + threshold + ", expected interval " + expected
              + ", acceptable pause " + acceptablePause
              + ": give a threshold above 0 and no negative times");
    }
    this.threshold = threshold;
    this.acceptablePause = acceptablePause.toMillis();
    record(expected.toMillis() * 3 / 4);
    record(expected.toMillis() * 5 / 4);
  }

  @Override
  public void heartbeat(Duration now) {
    if (last != null && !isSuspected(now)) {
      record(now.minus(last).toMillis());
    }
    last = now;
  }

  @Override
  public boolean isSuspected(Duration now) {
    return phi(now) >= threshold;
  }

  /** The level of suspicion: 0 or more, and infinite after a very long silence. */
  public double phi(Duration now) {
    if (last == null) {
      return 0;
    }
    double deviation = Math.sqrt(Math.max(MIN_DEVIATION * MIN_DEVIATION, variance()));
    return phi((double) now.minus(last).toMillis(), mean() + acceptablePause, deviation);
  }

  /**
   * The negative decimal logarithm of the probability that a heartbeat comes later than this, if the
   * intervals are normally distributed. A logistic function approximates the normal distribution.
   *
   * @param silence the time since the last heartbeat, in the same unit as the other two
   */
  public static double phi(double silence, double mean, double deviation) {
    double y = (silence - mean) / deviation;
    double e = Math.exp(-y * (1.5976 + 0.070566 * y * y));
    return silence > mean ? -Math.log10(e / (1 + e)) : -Math.log10(1 - 1 / (1 + e));
  }

  /** Adds an interval in ms; beyond {@link #MAX_SAMPLES} the oldest one is forgotten. */
  void record(long interval) {
    intervals.add(interval);
    sum += interval;
    sumOfSquares += (double) interval * interval;
    if (intervals.size() > MAX_SAMPLES) {
      long oldest = intervals.remove();
      sum -= oldest;
      sumOfSquares -= (double) oldest * oldest;
    }
  }

  double mean() {
    return sum / intervals.size();
  }

  double variance() {
    return sumOfSquares / intervals.size() - mean() * mean();
  }
}
