package dev.understudy.backup;

import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Refuses a restore to a time that a wrong clock has left in doubt.
 *
 * <p>The log and the numbers of the links give the true order of commits and backups. If their
 * times step back, the clock was ahead before the step or behind after it, and nothing tells which.
 * So the times that the step spans are in doubt. A commit with a wrong time may really belong
 * anywhere up to the next reading outside the step, so the doubt reaches that far.
 */
final class ClockCheck {
  /** A backup may be dated by another clock, and while commits are in flight. */
  private static final Duration MAX_SKEW = Duration.ofSeconds(1);

  /** The time of the commit with this number, or else the date of this backup. */
  private record Reading(Instant time, long lsn, String backup) {
    static final Reading NONE = new Reading(Instant.MIN, 0, null);

    static Reading of(Point commit) {
      return commit.lsn() == 0 ? NONE : new Reading(commit.time(), commit.lsn(), null);
    }

    boolean isCommit() {
      return backup == null;
    }

    Reading orLater(Reading other) {
      return other.time.isAfter(time) ? other : this;
    }

    @Override
    public String toString() {
      return (isCommit() ? "record " + lsn : "the backup " + backup) + " of " + time;
    }
  }

  /** Two readings in their true order, of which the second has the earlier time. */
  private record StepBack(Reading high, Reading low) {}

  private final Instant goal;
  private Instant before = Instant.MIN; // the nearest reading up to the goal
  private Instant after = Instant.MAX; // the nearest one after it
  private StepBack across; // a step that spans the goal
  private StepBack below; // the nearest step below it whose commit may be dated too early
  private StepBack above; // the nearest step above it whose commit may be dated too late

  private Point previousEnd = Point.START; // of the link before the one that is being read
  private long highestLsn; // of all earlier links
  private Reading latestDate = Reading.NONE; // of all earlier links

  private long lastLsn = -1; // in the link that is being read
  private Reading latestCommit = Reading.NONE; // in that link
  private boolean followsEarlierLinks; // true if the next reading is known to come after them

  private ClockCheck(Goal.ToTime goal) {
    this.goal = goal.time().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Checks a goal against the manifests alone. */
  static void byManifests(Goal goal, List<Link> links) {
    if (goal instanceof Goal.ToTime time) {
      ClockCheck check = new ClockCheck(time);
      links.forEach(check::finish);
      check.refuseDoubt();
    }
  }

  /** Checks a goal against every commit in a target. Of an incomplete link it takes the manifest. */
  static Future<Void> byLogs(Goal goal, Contents contents, BackupTarget target, Job job) {
    if (!(goal instanceof Goal.ToTime time)) {
      return Future.succeededFuture();
    }
    ClockCheck check = new ClockCheck(time);
    return Steps.each(contents.links(), link -> {
          Future<Void> log = contents.incomplete().containsKey(link.id())
              ? Future.succeededFuture()
              : check.read(link, target, job);
          return log.onSuccess(done -> check.finish(link));
        })
        .compose(done -> {
          check.refuseDoubt();
          return Future.succeededFuture();
        });
  }

  private Future<Void> read(Link link, BackupTarget target, Job job) {
    Point from = link.manifest().from();
    return LogCheck.read(link, target, job, (lsn, checksum, end, epochMillis) -> {
      if (lsn > from.lsn()) {
        onCommit(from);
      }
      onCommit(new Point(lsn, checksum, Instant.ofEpochMilli(epochMillis)));
    });
  }

  /**
   * Links overlap, and histories fork. So a commit follows the earlier links only if its link has
   * passed their end, or begins after it.
   */
  private void onCommit(Point commit) {
    if (commit.lsn() > lastLsn) {
      followsEarlierLinks |= lastLsn < 0 && commit.lsn() > highestLsn;
      lastLsn = commit.lsn();
      if (commit.lsn() > 0) {
        onReading(Reading.of(commit));
        latestCommit = latestCommit.orLater(Reading.of(commit));
      }
      followsEarlierLinks |= commit.isSame(previousEnd);
    }
  }

  private void finish(Link link) {
    Manifest manifest = link.manifest();
    onCommit(manifest.from());
    onCommit(manifest.to());
    followsEarlierLinks = true;
    Reading date = new Reading(manifest.created().truncatedTo(ChronoUnit.MILLIS), 0, link.id());
    onReading(date);
    previousEnd = manifest.to();
    highestLsn = Math.max(highestLsn, previousEnd.lsn());
    latestDate = latestDate.orLater(date);
    lastLsn = -1;
    latestCommit = Reading.NONE;
    followsEarlierLinks = false;
  }

  private void onReading(Reading reading) {
    Instant time = reading.time();
    if (time.isAfter(goal)) {
      after = time.isBefore(after) ? time : after;
    } else if (time.isAfter(before)) {
      before = time;
    }
    compare(latestCommit, reading, reading.isCommit() ? Duration.ZERO : MAX_SKEW);
    if (followsEarlierLinks) {
      compare(Reading.of(previousEnd), reading, MAX_SKEW);
      compare(latestDate, reading, MAX_SKEW);
    }
  }

  private void compare(Reading first, Reading second, Duration skew) {
    if (first.time.isAfter(second.time.plus(skew))) {
      onStepBack(new StepBack(first, second));
    }
  }

  private void onStepBack(StepBack step) {
    if (step.low.time.isAfter(goal)) {
      if (step.high.isCommit() && (above == null || step.low.time.isBefore(above.low.time))) {
        above = step;
      }
    } else if (step.high.time.isAfter(goal)) {
      across = across == null ? step : across;
    } else if (step.low.isCommit() && (below == null || step.high.time.isAfter(below.high.time))) {
      below = step;
    }
  }

  private void refuseDoubt() {
    if (across != null) {
      throw refusal(across);
    }
    if (below != null && below.high.time.equals(before)) {
      throw refusal(below);
    }
    if (above != null && above.low.time.equals(after) && before.isBefore(goal)) {
      throw refusal(above);
    }
  }

  private RefusedBackupException refusal(StepBack step) {
    String what = step.high.isCommit() && step.low.isCommit()
        ? "the times in the log go backwards"
        : "the dates of the backups disagree with the order of events";
    return RefusedBackupException.wrongClock(
        "the state at %s is in doubt, because a clock was wrong and %s: %s comes after %s",
        goal, what, step.low, step.high);
  }
}
