package dev.understudy.standby;

import dev.understudy.checker.Median;
import java.util.List;

/**
 * The time from the leader's disk to that of an asynchronous standby, in milliseconds.
 *
 * @param p50 the median
 * @param max the maximum
 */
public record Lag(double p50, double max) {
  /** No lag was measured: there is no asynchronous standby, or it has received nothing. */
  public static final Lag NONE = new Lag(0, 0);

  static Lag of(List<Double> rising) {
    return rising.isEmpty()
        ? NONE
        : new Lag(Median.of(rising).orElseThrow(), rising.get(rising.size() - 1));
  }
}
