package dev.understudy.zoo.detection;

import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.PhiAccrual;
import java.time.Duration;

/** Z23: takes the deviation for a constant and allows for no pause, as the defaults of some do. */
public final class KnowsNoPause implements FailureDetector {
  private static final double DEVIATION = 100; // ms

  private final double expected; // ms
  private Duration last; // null before the first heartbeat

  /** Creates a detector for heartbeats at this interval. */
  public KnowsNoPause(Duration expected) {
    this.expected = expected.toMillis();
  }

  @Override
  public void heartbeat(Duration now) {
    last = now;
  }

  @Override
  public boolean isSuspected(Duration now) {
    return last != null
        && PhiAccrual.phi((double) now.minus(last).toMillis(), expected, DEVIATION) >= 8;
  }
}
