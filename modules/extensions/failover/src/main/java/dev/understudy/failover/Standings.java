package dev.understudy.failover;

import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.SurveyAnswers;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The answers to an orchestrator's survey.
 *
 * @param members the number of members that were asked
 */
record Standings(SortedMap<String, Standing> byMember, int members) {
  /**
   * A member that lost its disk says nothing about the writes that it has acknowledged. If the mode
   * promises to lose nothing, its answer is dropped. In another mode only such a leader's is, unless
   * all have answered.
   */
  void dropEmptied(String leader) {
    Optional<Mode> promise =
        mostRecent("").map(this::modeOf).filter(mode -> mode == Mode.QUORUM || mode == Mode.SYNC);
    if (promise.isPresent()) {
      int needed = SurveyAnswers.witnessesNeeded(promise.get(), members);
      byMember
          .keySet()
          .retainAll(SurveyAnswers.of(byMember, members).counted(needed).keySet());
    } else if (byMember.size() < members) {
      byMember.computeIfPresent(leader, (name, it) -> it.disks().joined() ? it : null);
    }
  }

  /** The member with the most recent log; among equals one with its disk, then the preferred one. */
  Optional<String> mostRecent(String preferred) {
    SurveyAnswers answers = new SurveyAnswers(byMember, members);
    Comparator<String> byDisk = Comparator.comparing(answers.witnesses()::containsKey);
    return answers.mostRecent(byDisk.thenComparing(preferred::equals));
  }

  /**
   * The number of acknowledged entries that this candidate may lack. A member of each quorum must
   * have answered. If the leader may acknowledge alone, only the observers know what it had.
   */
  long lossWith(String candidate, long leaderIndex) {
    Mode mode = modeOf(candidate);
    if (mode != Mode.ASYNC && byMember.size() < SurveyAnswers.witnessesNeeded(mode, members)) {
      return Long.MAX_VALUE;
    }
    long lag = Math.max(0, leaderIndex - byMember.get(candidate).lastIndex());
    return mode == Mode.ASYNC || mode == Mode.SEMI_SYNC ? lag : 0;
  }

  private Mode modeOf(String member) {
    return byMember.get(member).configuration().mode();
  }
}
