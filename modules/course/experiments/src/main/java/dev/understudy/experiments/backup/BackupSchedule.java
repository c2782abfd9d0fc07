package dev.understudy.experiments.backup;

import dev.understudy.backup.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * When backups are made. It begins with a full one.
 *
 * @param intervals how often each kind is due
 * @param isContinuous true if the log is also archived after each commit
 */
public record BackupSchedule(Map<Kind, Duration> intervals, boolean isContinuous) {

  /** Copies the map, and refuses intervals that are not above zero. */
  public BackupSchedule {
    intervals = new EnumMap<>(intervals);
    intervals.forEach((kind, interval) -> {
      if (interval.isZero() || interval.isNegative()) {
        throw new IllegalArgumentException(
            "the interval between %s backups is above 0, but it is %s"
                .formatted(kind.word(), interval));
      }
    });
  }

  /** A full backup every week, and an incremental one every day. */
  public static BackupSchedule weeklyAndDaily() {
    return new BackupSchedule(new EnumMap<>(Kind.class), false)
        .with(Kind.FULL, Duration.ofDays(7))
        .with(Kind.INCREMENTAL, Duration.ofDays(1));
  }

  /** A copy that also archives the log, at this interval. */
  public BackupSchedule withLogEvery(Duration interval) {
    return with(Kind.LOG, interval);
  }

  private BackupSchedule with(Kind kind, Duration interval) {
    Map<Kind, Duration> all = new EnumMap<>(intervals);
    all.put(kind, interval);
    return new BackupSchedule(all, isContinuous);
  }

  /** A copy that also archives the log, after each commit. */
  public BackupSchedule withLogAtEachCommit() {
    return new BackupSchedule(intervals, true);
  }

  /** The kind that is due at this time since the beginning; if several are, the largest one. */
  public Optional<Kind> due(Duration time) {
    return intervals.entrySet().stream()
        .filter(each -> time.toNanos() % each.getValue().toNanos() == 0)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The next time after this one at which a backup is due. */
  public Duration next(Duration now) {
    return intervals.values().stream()
        .map(interval -> interval.multipliedBy(now.dividedBy(interval) + 1))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
