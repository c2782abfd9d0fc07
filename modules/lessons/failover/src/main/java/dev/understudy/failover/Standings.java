package dev.understudy.failover;

import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.internal.SurveyAnswers;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Compares the answers to a survey, which are by member. */
final class Standings {
  private Standings() {}

  /** The member with the most recent log; among equals one with its disk, then the preferred one. */
  static Optional<String> mostRecent(SortedMap<String, Standing> standings, String preferred) {
    SurveyAnswers answers = new SurveyAnswers(standings, standings.size());
    Comparator<String> byDisk = Comparator.comparing(answers.witnesses()::containsKey);
    return answers.mostRecent(byDisk.thenComparing(preferred::equals));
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
