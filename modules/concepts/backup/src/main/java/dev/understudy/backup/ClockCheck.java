package dev.understudy.backup;

import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a restore to a time that a wrong clock has left in doubt.
 *
 * <p>The log and the numbers of the links give the true order of commits and backups. If their
 * times step back, the clock was ahead before the step or behind after it, and nothing tells which.
 * So the times that the step spans are in doubt. The other end of the wrong period is a jump forward
 * at least as long, which looks like a pause. So the doubt reaches to every such pause. Without one
 * before the step it reaches to the beginning of the archive, and without any to its end.
 */
final class ClockCheck {
  /** Clocks are adjusted, and a backup may be dated by another one than the commits. */
  private static final Duration MAX_SKEW = Duration.ofSeconds(1);

  /** A commit is dated before its sync, and a backup that begins meanwhile lacks it. */
  private static final Duration MAX_SYNC = Duration.ofMinutes(1);

  /** The time of the commit with this number, or else the date of this backup. */
  private record Reading(Instant time, long lsn, String backup) {
    @Override
    public String toString() {
      return (backup == null ? "record " + lsn : "the backup " + backup) + " of " + time;
    }
  }

  /** Two readings, one directly after the other. */
  private record Step(Reading first, Reading second) {
    Duration length() {
      return Duration.between(first.time, second.time).abs();
    }

    /** True if a sound clock may step back this far. Then only the times between are in doubt. */
    boolean isSmall() {
      return !isShorter(first.backup != null && second.backup == null ? MAX_SYNC : MAX_SKEW, this);
    }

    boolean isInLog() {
      return first.backup == null && second.backup == null;
    }
  }

  private final Instant goal;
  private final List<Step> stepsBack = new ArrayList<>();
  private Duration pauseBefore = Duration.ZERO; // the longest that begins before the goal
  private Duration pauseAfter = Duration.ZERO; // the longest that ends after it

  private Point previousEnd = Point.START; // of the link before the one that is being read
  private long highestLsn; // of all earlier links
  private Reading previousDate; // null once the reading after it has been seen

  private long lastLsn = -1; // in the link that is being read
  private Reading lastCommit; // likewise; null before the first
  private boolean followsEarlierLinks; // true if the next commit is known to come after them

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
          return log.onSuccess(_ -> check.finish(link));
        })
        .compose(_ -> {
          check.refuseDoubt();
          return Future.succeededFuture();
        });
  }

  /**
   * The full link that is one moment with exactly this time, as those of a blueprint are. It needs
   * no log, so only the manifests can put it in doubt.
   */
  static Optional<Link> momentAt(Goal goal, List<Link> links) {
    return links.stream()
        .filter(link -> link.manifest().kind() == Kind.FULL
            && goal instanceof Goal.ToTime(Instant time)
            && Stream.of(link.manifest().from().time(), link.manifest().created(), time)
                .allMatch(
                    other -> other.toEpochMilli() == link.manifest().to().time().toEpochMilli()))
        .reduce((older, newer) -> newer);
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
        Reading reading = new Reading(commit.time(), commit.lsn(), null);
        onStep(lastCommit, reading);
        lastCommit = reading;
        if (followsEarlierLinks) {
          onStep(previousDate, reading);
          previousDate = null;
        }
      }
      followsEarlierLinks |= commit.isSame(previousEnd);
    }
  }

  private void finish(Link link) {
    Manifest manifest = link.manifest();
    onCommit(manifest.from());
    onCommit(manifest.to());
    Reading date = new Reading(manifest.created().truncatedTo(ChronoUnit.MILLIS), 0, link.id());
    onStep(lastCommit, date);
    onStep(previousDate, date);
    previousEnd = manifest.to();
    highestLsn = Math.max(highestLsn, previousEnd.lsn());
    previousDate = date;
    lastLsn = -1;
    lastCommit = null;
    followsEarlierLinks = false;
  }

  private void onStep(Reading first, Reading second) {
    if (first == null) {
      return;
    }
    Step step = new Step(first, second);
    if (!second.time.isBefore(first.time)) {
      if (first.time.isBefore(goal) && isShorter(pauseBefore, step)) {
        pauseBefore = step.length();
      }
      if (second.time.isAfter(goal) && isShorter(pauseAfter, step)) {
        pauseAfter = step.length();
      }
    } else if (step.isInLog() || isShorter(MAX_SKEW, step)) {
      if (step.isSmall() ? spansGoal(step) : !beganAfterGoal(step)) {
        stepsBack.add(step);
      }
    }
  }

  /** True if the pauses so far show that the wrong period began after the goal. */
  private boolean beganAfterGoal(Step back) {
    return back.second.time.isAfter(goal)
        && isShorter(pauseBefore, back)
        && !isShorter(pauseAfter, back);
  }

  /** True if all pauses show that the wrong period had ended by the goal. */
  private boolean endedBeforeGoal(Step back) {
    return !back.first.time.isAfter(goal)
        && isShorter(pauseAfter, back)
        && !isShorter(pauseBefore, back);
  }

  private void refuseDoubt() {
    for (Step step : stepsBack) {
      if (!endedBeforeGoal(step)) {
        throw RefusedBackupException.wrongClock(
            "the state at %s is in doubt, because a clock was wrong and %s: %s comes after %s",
            goal,
            step.isInLog()
                ? "the times in the log go backwards"
                : "the dates of the backups disagree with the order of events",
            step.second,
            step.first);
      }
    }
  }

  private boolean spansGoal(Step back) {
    return back.first.time.isAfter(goal) && !back.second.time.isAfter(goal);
  }

  private static boolean isShorter(Duration time, Step step) {
    return time.compareTo(step.length()) < 0;
  }
}
