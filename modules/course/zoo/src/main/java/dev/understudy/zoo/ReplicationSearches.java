package dev.understudy.zoo;

import dev.understudy.explorer.Subject;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicationSubject;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.zoo.replica.AcknowledgesAlone;
import dev.understudy.zoo.replica.FollowerAcksBeforeFlush;
import dev.understudy.zoo.replica.PromotesStalest;
import dev.understudy.zoo.replica.standby.FollowsAnybody;
import dev.understudy.zoo.replica.standby.TreeSearch;
import dev.understudy.zoo.replication.chaos.LogReplicaStory;
import java.util.List;

/** What can be explored of replication: our own classes, and broken twins to see them caught. */
final class ReplicationSearches {
  private ReplicationSearches() {}

  static List<Subject> all() {
    return List.of(
        ReplicationSubject.quorum(),
        ReplicationSubject.switching(),
        LogReplicaStory.quorum(),
        TreeSearch.orphans(),
        ReplicationSubject.of(
            "acknowledges-alone",
            "broken twin: the leader tells the client when its own disk holds the write",
            AcknowledgesAlone::new,
            Operator::new),
        ReplicationSubject.of(
            "acknowledges-before-flush",
            "broken twin Z14: a follower says that its disk holds what it does not hold yet",
            FollowerAcksBeforeFlush::new,
            Operator::new),
        TreeSearch.of(
            "follows-anybody",
            "broken twin: an orphan follows any node that feeds it",
            FollowsAnybody::new),
        ReplicationSubject.of(
            "promotes-stalest",
            "broken twin Z10: the operator promotes the replica that is farthest behind",
            () -> new Replica(Mode.QUORUM),
            PromotesStalest::new));
  }
}
