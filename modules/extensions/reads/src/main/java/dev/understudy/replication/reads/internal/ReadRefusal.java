package dev.understudy.replication.reads.internal;

import dev.understudy.cluster.Position;
import java.util.Map;

/** Why a read has failed. This class writes and reads the reason, because an outcome has only text. */
public enum ReadRefusal {
  /** Every replica lags more than the reader allows. */
  TOO_STALE,

  /** The replica does not hold what the reader has seen. */
  LOST,

  /** The replica cannot tell whether it holds what the reader has seen. */
  MAYBE_LOST,

  OTHER;

  private static final String STALE_PREFIX = "too stale: ";
  private static final String LOST_PREFIX = "lost: ";
  private static final String MAY_BE_GONE = " may be gone";

  public static String tooStale(Map<String, String> agesByReplica) {
    return STALE_PREFIX + agesByReplica;
  }

  public static String lost(Position seen, boolean isSure, String replica, Position instead) {
    return LOST_PREFIX + "what was seen at " + seen + (isSure ? " is gone" : MAY_BE_GONE)
        + ", since " + replica + " holds " + instead;
  }

  public static ReadRefusal of(String reason) {
    if (reason.startsWith(LOST_PREFIX)) {
      return reason.contains(MAY_BE_GONE) ? MAYBE_LOST : LOST;
    }
    return reason.startsWith(STALE_PREFIX) ? TOO_STALE : OTHER;
  }

  /** True for a loss, whether it is certain or not. */
  public boolean isLoss() {
    return this == LOST || this == MAYBE_LOST;
  }
}
