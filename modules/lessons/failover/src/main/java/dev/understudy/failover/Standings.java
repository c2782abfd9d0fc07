package dev.understudy.failover;

import dev.understudy.replication.ReplicationMessage.Standing;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Compares the answers to a survey, which are by member. */
final class Standings {
  private static final Comparator<Standing> BY_LOG = Comparator.comparingLong(Standing::lastEpoch)
      .thenComparingLong(Standing::lastIndex)
      .thenComparing(standing -> standing.disks().joined());

  private Standings() {}

  /** The member with the most recent log; among equals, the preferred one. */
  static Optional<String> mostRecent(Map<String, Standing> standings, String preferred) {
    Comparator<String> byLog = Comparator.comparing(standings::get, BY_LOG);
    return standings.keySet().stream().max(byLog.thenComparing(preferred::equals));
  }

  /**
   * A leader that lost its disk says nothing about the writes that it has acknowledged. So it counts
   * only if all members have answered, and no better log can exist.
   */
  static void dropEmptiedLeader(Map<String, Standing> standings, String leader, int members) {
    if (standings.size() < members) {
      standings.computeIfPresent(leader, (name, it) -> it.disks().joined() ? it : null);
    }
  }
}
