package dev.understudy.standby;

import dev.understudy.cluster.Require;
import java.time.Duration;

/**
 * The declared values of a {@link StandbyDrill}; everything else is simulated. A restore takes size
 * divided by rate, so a small store can represent a large one if its rate is reduced accordingly.
 * An interval of ten seconds between backups can represent one of a day, because the loss is a
 * share of the interval.
 *
 * @param bytes the amount of data before clients start, in values of 4 KiB
 * @param heartbeat how often the monitor asks the leader
 * @param misses the number of missing answers after which it suspects a failure
 * @param decision warm: how long a person needs to confirm that the leader is gone
 * @param backupEvery cold: the time between two backups
 * @param provisioning cold: the time until a new machine is ready
 * @param bytesPerSecond cold: its read rate
 * @param perRecord cold: how long the replay of a record takes
 */
public record Setting(
    long bytes,
    Duration heartbeat,
    int misses,
    Duration decision,
    Duration backupEvery,
    Duration provisioning,
    long bytesPerSecond,
    Duration perRecord) {

  /**
   * 256 KiB, read at 16 KiB/s, which represents 1 GiB at 64 MiB/s. A heartbeat every second, of
   * which three must be missing; 15 s for a decision, 60 s for a machine, 10 µs for a record; a
   * backup every 10 s.
   */
  public static final Setting USUAL = new Setting(
      256 << 10,
      Duration.ofSeconds(1),
      3,
      Duration.ofSeconds(15),
      Duration.ofSeconds(10),
      Duration.ofSeconds(60),
      16 << 10,
      Duration.ofNanos(10_000));

  /**
   * The same for the loss of whole regions: two minutes to decide that the home region is gone, and
   * ten for machines in a third one. The interval of ten seconds represents a week.
   */
  public static final Setting REGIONAL = new Setting(
      USUAL.bytes,
      USUAL.heartbeat,
      USUAL.misses,
      Duration.ofMinutes(2),
      USUAL.backupEvery,
      Duration.ofMinutes(10),
      USUAL.bytesPerSecond,
      USUAL.perRecord);

  /** Refuses values with which a drill would never end. */
  public Setting {
    Require.notNegative("decision", decision);
    Require.notNegative("provisioning", provisioning);
    Require.notNegative("perRecord", perRecord);
    if (bytes < 0
        || misses < 1
        || bytesPerSecond < 1
        || heartbeat.toMillis() < 1
        || backupEvery.toMillis() < 100) {
      throw new IllegalArgumentException(
          "a standby drill needs 0 bytes or more, 1 miss or more, a rate"
              + " above 0, a heartbeat of 1 ms or more and 100 ms or more between backups, but it has "
              + "%d, %d, %d, %s and %s"
                  .formatted(bytes, misses, bytesPerSecond, heartbeat, backupEvery));
    }
  }

  /** A copy with another time for the decision. */
  public Setting withDecision(Duration time) {
    return new Setting(
        bytes, heartbeat, misses, time, backupEvery, provisioning, bytesPerSecond, perRecord);
  }

  /** A copy with another interval between backups. */
  public Setting withBackupEvery(Duration time) {
    return new Setting(
        bytes, heartbeat, misses, decision, time, provisioning, bytesPerSecond, perRecord);
  }

  /** A copy with another interval between heartbeats, and another number of missing ones. */
  public Setting withHeartbeat(Duration interval, int most) {
    return new Setting(
        bytes, interval, most, decision, backupEvery, provisioning, bytesPerSecond, perRecord);
  }

  /** A copy with another amount of data, in bytes. */
  public Setting withBytes(long size) {
    return new Setting(
        size, heartbeat, misses, decision, backupEvery, provisioning, bytesPerSecond, perRecord);
  }
}
