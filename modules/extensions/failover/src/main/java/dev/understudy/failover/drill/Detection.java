package dev.understudy.failover.drill;

import dev.understudy.cluster.Require;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.detection.PhiAccrual;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * How the observers detect that a leader has failed.
 *
 * @param interval the time from one health check to the next
 * @param detectors creates the detector of an observer
 */
public record Detection(Duration interval, Supplier<FailureDetector> detectors) {
  /** Refuses settings that make no sense. */
  public Detection {
    Require.positive("interval", interval);
  }

  /** Suspects within half a second, which suits one data centre without pauses, and tests. */
  public static final Detection QUICK =
      new Detection(Duration.ofMillis(100), () -> new FixedTimeout(Duration.ofMillis(500)));

  /** A heartbeat each second, and a time-out of ten. */
  public static final Detection TIMEOUT =
      new Detection(Duration.ofSeconds(1), () -> new FixedTimeout(Duration.ofSeconds(10)));

  /** A health check every 5 s with 2 s for the answer, of which three in a row have to fail. */
  public static final Detection CHECKS = new Detection(
      Duration.ofSeconds(5),
      () -> FixedTimeout.afterMissedChecks(Duration.ofSeconds(5), Duration.ofSeconds(2), 3));

  /** A heartbeat each second, phi 8, and a pause of 3 s that is not suspicious. */
  public static final Detection PHI = new Detection(
      Duration.ofSeconds(1), () -> new PhiAccrual(8, Duration.ofSeconds(1), Duration.ofSeconds(3)));
}
