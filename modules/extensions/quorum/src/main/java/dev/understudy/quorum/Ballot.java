package dev.understudy.quorum;

import java.util.Comparator;

/**
 * An attempt of a coordinator to perform a write. If a client repeats its request, there may be two
 * attempts at the same write; the later one wins (Lamport, "Paxos Made Simple", 2001).
 *
 * @param round higher for later attempts
 * @param coordinator the node that makes the attempt
 * @param life how often that node had started, because a crash makes it forget which rounds it had
 *     used
 */
public record Ballot(long round, String coordinator, long life) implements Comparable<Ballot> {
  /** Before every attempt. */
  public static final Ballot NONE = new Ballot(0, "", 0);

  private static final Comparator<Ballot> ORDER = Comparator.comparingLong(Ballot::round)
      .thenComparing(Ballot::coordinator)
      .thenComparingLong(Ballot::life);

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }
}
