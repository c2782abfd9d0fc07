package dev.understudy.replication;

import java.time.Duration;

/**
 * The settings of {@link Mode#SEMI_SYNC}.
 *
 * @param followers the number of followers to wait for, 1 or more
 * @param patience the approximate timeout, which is checked with every heartbeat
 */
public record SemiSync(int followers, Duration patience) {
  /** One follower, a second. */
  public static final SemiSync DEFAULT = new SemiSync(1, Duration.ofSeconds(1));

  /** Refuses values below 1. */
  public SemiSync {
    if (followers < 1 || patience.isNegative() || patience.isZero()) {
      throw new IllegalArgumentException("semi-sync waits for " + followers + " followers and "
          + patience.toMillis() + " ms: give 1 or more of each");
    }
  }
}
