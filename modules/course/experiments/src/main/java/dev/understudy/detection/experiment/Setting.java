package dev.understudy.detection.experiment;

import dev.understudy.cluster.Require;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.detection.PhiAccrual;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A way to watch a process.
 *
 * @param name in a few words
 * @param interval the time between two heartbeats, or between two checks
 * @param patience how long the answer to a check may take; null if the process sends heartbeats by
 *     itself, which are accepted however late they are
 * @param detector creates the detector of an observer
 */
public record Setting(
    String name, Duration interval, Duration patience, Supplier<FailureDetector> detector) {
  /** Refuses settings that make no sense. */
  public Setting {
    Require.positive("interval", interval);
    if (patience != null) {
      Require.positive("patience", patience);
    }
  }

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Heartbeats every second. */
  public static Setting heartbeats(String name, Supplier<FailureDetector> detector) {
    return new Setting(name, SECOND, null, detector);
  }

  /** Health checks; the process is suspected after this number of failures in a row. */
  public static Setting checks(String name, Duration interval, Duration patience, int failures) {
    return new Setting(
        name,
        interval,
        patience,
        () -> FixedTimeout.afterMissedChecks(interval, patience, failures));
  }

  /** The usual recommendations, and phi accrual. */
  public static List<Setting> usual() {
    Duration patience = Duration.ofSeconds(2);
    return List.of(
        heartbeats("5 s time-out", () -> new FixedTimeout(Duration.ofSeconds(5))),
        heartbeats("10 s, aggressive", () -> new FixedTimeout(Duration.ofSeconds(10))),
        heartbeats("30 s, conservative", () -> new FixedTimeout(Duration.ofSeconds(30))),
        checks("10 s x 3, balanced", Duration.ofSeconds(10), patience, 3),
        checks("5 s x 3 checks", Duration.ofSeconds(5), patience, 3),
        heartbeats("phi 8", () -> new PhiAccrual(8, SECOND, Duration.ZERO)),
        heartbeats("phi 8, pause 3 s", () -> new PhiAccrual(8, SECOND, Duration.ofSeconds(3))));
  }
}
