package dev.understudy.recovery;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The steps between a failure and the first write afterwards, in order. */
public enum Step {
  /** Until a monitor has missed enough heartbeats. */
  DETECT,

  /** Until there is a new machine. */
  PROVISION,

  /** Until the backup is on its disk. */
  RESTORE,

  /** Until the store is open, its log is replayed, and its content matches the backup. */
  VERIFY,

  /** Until a client has found the new machine, and its first write is acknowledged. */
  SWITCH;

  /** All steps, for a legend. */
  public static List<String> words() {
    return Arrays.stream(values()).map(Step::word).toList();
  }

  /** The step in words: {@code detect}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The remark in the trace at the end of this step. */
  public String remark() {
    return word() + " is over";
  }
}
