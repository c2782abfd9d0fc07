package dev.understudy.replica;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Measures how long each follower has been behind the leader, and raises an alarm if that exceeds a
 * limit. The alarm ends when the lag is below half the limit, so that a follower close to the limit
 * does not raise it repeatedly. Both events are reported once, to a listener and in the trace.
 *
 * <p>It checks with every heartbeat of the leader, and is as exact as {@link
 * Status.OfFollower#behind}: the alarm may come slightly early, and at most one heartbeat late. It
 * is not a failure detector, because a follower that has crashed does not lag until something is
 * written.
 *
 * <p>It remembers the length of the log at a few moments, fewer for the distant past, so a follower
 * that stays away indefinitely needs no more memory.
 */
public final class LagWatch {
  /** The default limit. */
  public static final Duration LIMIT = Duration.ofSeconds(10);

  private static final int MOST_MARKS = 128;

  private final Duration limit;
  private final Consumer<LagAlarm> listener;
  private final long[] lastIndexes = new long[MOST_MARKS];
  private final long[] nanos = new long[MOST_MARKS];
  private int marks;

  private final Map<String, Duration> ringing = new TreeMap<>(); // the lag of followers in alarm
  private long times;
  private String leader;
  private long epoch;
  private Consumer<String> trace;

  /** Creates a watch with the default limit and without a listener. */
  public LagWatch() {
    this(LIMIT, alarm -> {});
  }

  /**
   * Creates a watch for one leader of one epoch.
   *
   * @param listener is told of each alarm, on the leader's own loop
   */
  public LagWatch(Duration limit, Consumer<LagAlarm> listener) {
    if (limit.isNegative() || limit.isZero()) {
      throw new IllegalArgumentException(
          "the lag alarm rings beyond " + limit.toMillis() + " ms: give 1 or more");
    }
    this.limit = limit;
    this.listener = listener;
  }

  /** Begins to watch for this leader. {@code newTrace} takes remarks. */
  void begin(String newLeader, long newEpoch, Consumer<String> newTrace) {
    leader = newLeader;
    epoch = newEpoch;
    trace = newTrace;
    marks = 0;
  }

  /** The log ends here now. */
  public void mark(long lastIndex, Duration now) {
    if (marks > 1 && lastIndexes[marks - 1] == lastIndex) {
      marks--; // the next entry comes after now
    } else if (marks == MOST_MARKS) {
      forgetOne(now.toNanos());
    }
    lastIndexes[marks] = lastIndex;
    nanos[marks++] = now.toNanos();
  }

  /** Forgets the mark that leaves the smallest gap in relation to its age. */
  private void forgetOne(long now) {
    int least = 1;
    double smallest = Double.MAX_VALUE;
    for (int i = 1; i < marks - 1; i++) {
      double gap = (double) (nanos[i + 1] - nanos[i - 1]) / (now - nanos[i - 1]);
      if (gap < smallest) {
        smallest = gap;
        least = i;
      }
    }
    int after = --marks - least;
    System.arraycopy(lastIndexes, least + 1, lastIndexes, least, after);
    System.arraycopy(nanos, least + 1, nanos, least, after);
  }

  /**
   * How long a replica with the log up to this position has been missing the next entry. May be too
   * high by the time between two marks, which is a quarter of the result or less, or the time between
   * two heartbeats.
   */
  public Duration behind(long position, long lastIndex, Duration now) {
    if (position >= lastIndex || marks == 0) {
      return Duration.ZERO;
    }
    int mark = marks - 1;
    while (mark > 0 && lastIndexes[mark] > position) {
      mark--;
    }
    return now.minusNanos(nanos[mark]);
  }

  /** Begins or ends the alarm for a follower that is this far behind. */
  void look(String follower, Duration behind) {
    boolean rang = ringing.containsKey(follower);
    boolean rings =
        rang ? behind.multipliedBy(2).compareTo(limit) >= 0 : behind.compareTo(limit) > 0;
    if (rings) {
      ringing.put(follower, behind);
    } else {
      ringing.remove(follower);
    }
    if (rings != rang) {
      times += rings ? 1 : 0;
      tell(new LagAlarm(leader, epoch, follower, behind, limit, rings, false));
    }
  }

  /** Ends all alarms, because another leader watches from now on. */
  void end() {
    ringing.forEach((follower, behind) ->
        tell(new LagAlarm(leader, epoch, follower, behind, limit, false, true)));
    ringing.clear();
  }

  private void tell(LagAlarm alarm) {
    trace.accept(alarm.text());
    listener.accept(alarm);
  }

  boolean isRingingFor(String follower) {
    return ringing.containsKey(follower);
  }

  /** How often an alarm began. */
  long times() {
    return times;
  }
}
