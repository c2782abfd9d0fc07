package dev.understudy.cluster;

import java.util.Locale;

/**
 * How long the work of {@link Node#offload} takes in a simulation. A run in which no node offloads
 * work is the same with both values.
 *
 * <p>{@link Cluster#offloadTime} sets it for a cluster.
 */
public enum OffloadTime {
  /**
   * The seed decides for each job: from 1 to 400 ms, and about half of the jobs take at most 10 ms.
   * As in real time, a node's jobs end in the order in which they began. This is the default.
   */
  SEEDED,

  /**
   * Every job takes 400 ms. This hides the mistake of a node that does not expect a result so early.
   */
  FIXED;

  /**
   * The value with this {@link #word}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static OffloadTime of(String word) {
    for (OffloadTime time : values()) {
      if (time.word().equals(word)) {
        return time;
      }
    }
    throw new IllegalArgumentException(
        "the offload time is '" + word + "': give " + SEEDED.word() + " or " + FIXED.word());
  }

  /** Its name in options, files and links: {@code seeded} or {@code fixed}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
