package dev.understudy.standby;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The phases between a failure and the first write afterwards, in order. */
public enum Phase {
  /** Until a monitor has missed enough heartbeats. */
  DETECT,

  /** Warm: until a person has confirmed that the leader is gone. Cold: until there is a machine. */
  PREPARE,

  /** Cold: until the backup is on the machine's disk, opened and checked. */
  RESTORE,

  /** Hot and warm: until the standby is the leader. */
  PROMOTE,

  /** Until a client has found the new leader, and its first write is acknowledged. */
  SWITCH;

  /** All phases, for a legend. */
  public static List<String> words() {
    return Arrays.stream(values()).map(Phase::word).toList();
  }

  /** The phase in words: {@code detect}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The remark in the trace at the end of this phase. */
  String remark() {
    return word() + " is over";
  }
}
