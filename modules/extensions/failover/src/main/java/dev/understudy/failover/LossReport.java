package dev.understudy.failover;

import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.SurveyAnswers;
import java.util.Map;

/**
 * What a survey proves about the loss of a promotion. Observers know only what the leader had at its
 * last health check, so they can show that entries are missing, but never that none are.
 *
 * @param standings the answers, by member
 * @param members the number of members that were asked
 */
record LossReport(Map<String, Standing> standings, int members, String candidate) {
  /**
   * The value of {@link Failover#lost}.
   *
   * @param missing what was compared with the loss budget; {@code Long.MAX_VALUE} without a quorum
   * @param resigned the leader that has handed over; "" in a failover
   */
  long lost(long missing, String resigned) {
    if (missing > 0) {
      return missing == Long.MAX_VALUE ? Failover.UNKNOWN : missing;
    }
    return hasLogOf(resigned) || meetsEveryQuorum() ? 0 : Failover.UNKNOWN;
  }

  /** The remark for the trace. */
  String text(long lost) {
    if (lost == Failover.UNKNOWN) {
      return candidate + " is promoted; whether it lacks acknowledged entries is unknown";
    }
    return candidate + " is promoted and lacks "
        + (lost == 0 ? "0 acknowledged entries" : "at least " + lost + " of the leader's entries");
  }

  private boolean hasLogOf(String member) {
    Standing own = standings.get(candidate);
    Standing other = standings.get(member);
    return other != null
        && other.disks().joined()
        && other.lastEpoch() == own.lastEpoch()
        && other.lastIndex() == own.lastIndex();
  }

  /**
   * SYNC needs this too, because a majority can change the mode or the in-sync members without the
   * candidate. A member that lost its disk does not count, nor an empty log, which may be a lost one.
   */
  private boolean meetsEveryQuorum() {
    long witnesses = SurveyAnswers.of(standings, members).witnesses().values().stream()
        .filter(it -> it.lastIndex() > 0)
        .count();
    return witnesses >= SurveyAnswers.witnessesNeeded(Mode.QUORUM, members)
        && standings.values().stream().map(Standing::configuration).allMatch(this::losesNothing);
  }

  private boolean losesNothing(Configuration configuration) {
    return configuration.mode() == Mode.QUORUM
        || (configuration.mode() == Mode.SYNC && configuration.members().contains(candidate));
  }
}
