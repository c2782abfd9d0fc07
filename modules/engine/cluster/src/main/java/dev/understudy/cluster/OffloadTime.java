package dev.understudy.cluster;

import java.util.Locale;

/**
 * How long the work of {@link Node#offload} takes in a simulation. A run in which no node offloads
 * work is the same with both values.
 *
 * <p>{@link Cluster#offloadTime} sets it for one cluster, and {@code -Dunderstudy.offloadTime=fixed}
 * for all clusters of a JVM.
 */
public enum OffloadTime {
  /**
   * The seed decides for each job: from 1 to 400 ms, and about half of the jobs take at most 10 ms.
   * As in real time, a node's jobs end in the order in which they began. This is the default.
   */
  SEEDED,

  /**
   * Every job takes 400 ms, as up to release 1.3. This hides the mistake of a node that does not
   * expect a result so early. A schedule, link or replay line that names no time has this one.
   */
  FIXED;

  /** The system property that sets the default. */
  public static final String PROPERTY = "understudy.offloadTime";

  /**
   * The time of a new cluster: that of {@code -Dunderstudy.offloadTime}, or else {@link #SEEDED}.
   *
   * @throws IllegalArgumentException if the property has another value than a {@link #word}
   */
  public static OffloadTime byDefault() {
    return parse("-D" + PROPERTY, System.getProperty(PROPERTY, SEEDED.word()));
  }

  /**
   * The value with this {@link #word}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static OffloadTime of(String word) {
    return parse("the offload time", word);
  }

  /** Its name in properties, files and links: {@code seeded} or {@code fixed}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static OffloadTime parse(String source, String word) {
    for (OffloadTime time : values()) {
      if (time.word().equals(word)) {
        return time;
      }
    }
    throw new IllegalArgumentException(
        source + " is '" + word + "': give " + SEEDED.word() + " or " + FIXED.word());
  }
}
