package dev.understudy.recovery;

import dev.understudy.checker.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The result of the night.
 *
 * @param removed when the data of the primary was deleted
 * @param secondaryLost when the secondary stopped following
 * @param findings one for each mechanism, in the order in which they were tried
 * @param savedBy the mechanism that restored the database; "" if none did
 * @param recovered what was restored, or null
 * @param expectedLost the keys that were written after the last restored commit
 * @param alarms the alarms about the age of restores, oldest first
 * @param drill RPO and RTO as users saw them
 */
public record Night(
    Instant removed,
    Instant secondaryLost,
    List<Finding> findings,
    String savedBy,
    Recovered recovered,
    List<String> expectedLost,
    List<Alarm> alarms,
    DrillRun drill) {
  /**
   * A restored database.
   *
   * @param lsn its last commit
   * @param time the time of that commit
   */
  public record Recovered(long lsn, Instant time) {
    @Override
    public String toString() {
      return "restored, up to record %d of %s".formatted(lsn, time);
    }
  }

  /**
   * How one of the five mechanisms did that night.
   *
   * @param mechanism its name
   * @param believed what everybody believed about it
   * @param found what was found during the night; "" if nobody had to look
   * @param cause why it failed; "" if it worked
   * @param drillSaid when a restore drill ended three weeks before, and what it reported
   */
  public record Finding(
      String mechanism, String believed, String found, String cause, String drillSaid) {}

  /** Copies the lists. */
  public Night {
    findings = List.copyOf(findings);
    expectedLost = List.copyOf(expectedLost);
    alarms = List.copyOf(alarms);
  }

  /** The time between the last restored commit and the deletion: writes of this time are lost. */
  public Duration lostTime() {
    return Duration.between(recovered == null ? Instant.EPOCH : recovered.time(), removed);
  }

  /** The time from the deletion to the first write that was acknowledged afterwards. */
  public Duration outage() {
    return drill.rto().orElseThrow();
  }
}
