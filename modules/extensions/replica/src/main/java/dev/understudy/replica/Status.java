package dev.understudy.replica;

import dev.understudy.replica.ReplicaData.Counts;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.List;

/**
 * The state of a replica, for operators, similar to PostgreSQL's {@code pg_stat_replication}. Only
 * a leader has information about followers.
 *
 * @param name the name of the replica
 * @param role leader, follower, or joining: it has lost its disk and is not a member yet
 * @param epoch the epoch that it follows
 * @param mode how writes are acknowledged if their clients request nothing else
 * @param switchingTo the new mode; "" if no switch is under way
 * @param lastIndex the end of its log on its own disk
 * @param entries the number of entries in its log, without those that a snapshot covers
 * @param committed the commit index according to the mode
 * @param applied the last entry that it has applied
 * @param counts its counters since it started
 * @param waiting the number of answers that wait for followers
 * @param refused the number of requests that this leader has refused because too many were waiting
 * @param isAlone whether SEMI_SYNC continues without followers
 * @param fallbacks how often that has happened while this leader led
 * @param acknowledgedAlone the number of writes that it acknowledged then and that no follower had
 * @param alarms how often the lag alarm was raised while this leader led
 * @param followers the state of each follower
 */
public record Status(
    String name,
    String role,
    long epoch,
    Mode mode,
    String switchingTo,
    long lastIndex,
    int entries,
    long committed,
    long applied,
    Counts counts,
    int waiting,
    long refused,
    boolean isAlone,
    long fallbacks,
    long acknowledgedAlone,
    long alarms,
    List<OfFollower> followers) {
  public Status {
    followers = List.copyOf(followers);
  }

  /** The status of a replica that is not the leader. */
  static Status of(String name, String role, long epoch, Mode mode, ReplicaData data) {
    return new Status(
        name,
        role,
        epoch,
        mode,
        "",
        data.lastIndex(),
        data.log().length(),
        data.committed(),
        data.applied(),
        data.counts(),
        0,
        0,
        false,
        0,
        0,
        0,
        List.of());
  }

  /** What a follower is for the mode. */
  public enum Part {
    /** No write waits for it. */
    ASYNCHRONOUS,
    /** It counts if it is among the fastest. */
    COUNTED,
    /** Every write waits for it. */
    IN_SYNC,
    /**
     * It has almost caught up, and writes wait for it, because otherwise it might never do so
     * completely.
     */
    JOINING,
    /** It must catch up first. */
    OUT_OF_SYNC
  }

  /**
   * What the leader knows about a follower. Positions are indexes of entries.
   *
   * @param name its name
   * @param part its role in the current mode
   * @param sent the last entry that was sent to it
   * @param written the last entry that it has received
   * @param flushed the last entry on its disk
   * @param applied the last entry that it has applied
   * @param entries the number of entries that its disk is missing
   * @param bytes the size of their keys and values in bytes of UTF-8, except for entries that a
   *     snapshot covers
   * @param behind how long it has been missing the first of them; may be slightly too high
   * @param isAlarming whether the lag alarm is raised for it
   */
  public record OfFollower(
      String name,
      Part part,
      long sent,
      long written,
      long flushed,
      long applied,
      long entries,
      long bytes,
      Duration behind,
      boolean isAlarming) {}
}
