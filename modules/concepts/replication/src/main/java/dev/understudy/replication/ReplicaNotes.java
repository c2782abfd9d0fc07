package dev.understudy.replication;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes and reads those notes of a replica that code looks for in a trace. */
public final class ReplicaNotes {
  private static final String IN_SYNC = "in sync are ";
  private static final String LAG_ALARM = "lag alarm";
  private static final String SEMI_SYNC = "semi-sync ";

  /** A leader in SEMI_SYNC goes on alone, or waits for its followers again. */
  public enum SemiSyncChange {
    ALONE,
    WAITS;

    /** The word by which a note names it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private ReplicaNotes() {}

  public static String inSync(Collection<String> members) {
    return IN_SYNC + members;
  }

  public static boolean isInSync(String remark) {
    return remark.startsWith(IN_SYNC);
  }

  public static String lagAlarm(String why) {
    return LAG_ALARM + ": " + why;
  }

  public static String lagAlarmOver(String why) {
    return LAG_ALARM + " over: " + why;
  }

  /** True if an alarm rings or is over. */
  public static boolean isLagAlarm(String remark) {
    return remark.startsWith(LAG_ALARM);
  }

  public static String goesOnAlone(int followers, Duration timeout) {
    return SEMI_SYNC + "goes on alone: fewer than " + followers + " followers have answered for "
        + timeout.toMillis() + " ms";
  }

  public static String waitsAgain() {
    return SEMI_SYNC + "waits for its followers again";
  }

  /** The changes that a note names. One word is enough, because learners write such notes too. */
  public static List<SemiSyncChange> semiSyncChangesIn(String remark) {
    return Stream.of(SemiSyncChange.values())
        .filter(change -> remark.startsWith(SEMI_SYNC) && remark.contains(change.word()))
        .toList();
  }
}
