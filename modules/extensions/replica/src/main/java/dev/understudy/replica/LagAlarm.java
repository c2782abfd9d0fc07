package dev.understudy.replica;

import dev.understudy.replication.ReplicaNotes;
import java.time.Duration;
import java.util.Locale;

/**
 * The begin or end of an alarm of {@link LagWatch}.
 *
 * @param leader the leader that noticed it
 * @param epoch the epoch that it leads
 * @param follower the follower that lags, or did
 * @param behind how long it has been missing what the leader has
 * @param limit the limit above which the alarm is raised
 * @param isRinging true if the alarm begins
 * @param isLeaderGone true if it ends only because another leader watches from now on
 */
public record LagAlarm(
    String leader,
    long epoch,
    String follower,
    Duration behind,
    Duration limit,
    boolean isRinging,
    boolean isLeaderGone) {

  /** The same in words, without the leader. */
  public String text() {
    if (isLeaderGone) {
      return ReplicaNotes.lagAlarmOver("another leader watches " + follower);
    }
    String lag = follower + " is " + seconds(behind) + " behind";
    return isRinging
        ? ReplicaNotes.lagAlarm(lag + ", more than " + seconds(limit))
        : ReplicaNotes.lagAlarmOver(lag);
  }

  private static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.3f s", duration.toNanos() / 1e9);
  }
}
