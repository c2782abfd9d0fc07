package dev.understudy.zoo;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.zoo.replica.AcknowledgesAlone;
import dev.understudy.zoo.replica.AcknowledgesByTheOldMode;
import dev.understudy.zoo.replica.AdmitsWhoIsBehind;
import dev.understudy.zoo.replica.AnswersBeforeFlush;
import dev.understudy.zoo.replica.BelievesTheFirst;
import dev.understudy.zoo.replica.CommitsEarlierEpochs;
import dev.understudy.zoo.replica.CountsLostDisks;
import dev.understudy.zoo.replica.CutsToCommitted;
import dev.understudy.zoo.replica.DecidesTooSoon;
import dev.understudy.zoo.replica.FollowerAcksBeforeFlush;
import dev.understudy.zoo.replica.ForgetsSessions;
import dev.understudy.zoo.replica.GoesOnSilently;
import dev.understudy.zoo.replica.HalfIsEnough;
import dev.understudy.zoo.replica.IgnoresTheWish;
import dev.understudy.zoo.replica.InstallsHalfASnapshot;
import dev.understudy.zoo.replica.JoinsWithAGap;
import dev.understudy.zoo.replica.KeepsTheSetToItself;
import dev.understudy.zoo.replica.LeavesThoseInSync;
import dev.understudy.zoo.replica.LetsGoTooSoon;
import dev.understudy.zoo.replica.NeverWaitsAgain;
import dev.understudy.zoo.replica.PromisesTwice;
import dev.understudy.zoo.replica.PromotesOutOfSync;
import dev.understudy.zoo.replica.PromotesStalest;
import dev.understudy.zoo.replica.SnapshotsTheUncommitted;
import dev.understudy.zoo.replica.SwitchesAtOnce;
import dev.understudy.zoo.replica.TellsAppliedTooSoon;
import dev.understudy.zoo.replica.TrustsAnEmptyDisk;
import dev.understudy.zoo.replica.chaos.ReplicaSubject;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The twins of replicas and of the operators that promote them. */
final class ReplicationExhibits {
  private ReplicationExhibits() {}

  static List<Exhibit> all() {
    return Stream.of(ofQuorums(), ofInSyncSets(), ofDurabilities(), ofLostDisks(), ofSnapshots())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Exhibit> ofQuorums() {
    return List.of(
        replica("Z1", Mode.QUORUM, CommitsEarlierEpochs::new, "R1")
            .drawnBy(Failovers::figureEight)
            .does("commits entries of earlier epochs by counting their copies")
            .needs("three changes of the leader", "Raft, figure 8"),
        replica("Z7", Mode.QUORUM, CutsToCommitted::new, "R1")
            .drawnBy(Failovers::often)
            .does("cuts its log to its own commit index in a new epoch")
            .needs("two failovers soon after each other", "Kafka, KIP-101"),
        operator("Z10", Mode.QUORUM, PromotesStalest::new, "R1")
            .drawnBy(Failovers::often)
            .does("promotes the replica that is farthest behind")
            .needs("lag, then a failover", "GitHub, September 2012"),
        operator("Z13", Mode.QUORUM, HalfIsEnough::new, "R1")
            .drawnBy(Failovers::often)
            .does("takes half of the members for a majority")
            .needs("partition", "a counterexample that Alloy found for Elasticsearch"),
        replica("Z14.3", Mode.QUORUM, FollowerAcksBeforeFlush::new, "R1")
            .drawnBy(Failovers::often)
            .does("acknowledges an entry before its disk has it")
            .needs("crash", "etcd issue 14370"),
        replica("replication-1", Mode.QUORUM, AcknowledgesAlone::new, "R1")
            .drawnBy(Failovers::often)
            .does("acknowledges a write that only its own disk has")
            .needs("failover", ""),
        replica("replication-2", Mode.QUORUM, PromisesTwice::new, "O1")
            .drawnBy(Failovers::twoOperators)
            .does("promises one epoch to every operator that asks for it")
            .needs("two operators at once", ""));
  }

  private static List<Exhibit> ofInSyncSets() {
    return List.of(
        replica("replication-3", Mode.SYNC, AdmitsWhoIsBehind::new, "R1")
            .drawnBy(Failovers::aloneInSync)
            .does("takes a follower back into the set before it has caught up")
            .needs("crash of a leader that is alone in sync", ""),
        replica("replication-4", Mode.SYNC, KeepsTheSetToItself::new, "R1")
            .drawnBy(Failovers::aloneInSync)
            .does("goes on without a member before a majority knows that it is not in sync")
            .needs("crash of a leader that is alone in sync", ""),
        operator("replication-5", Mode.SYNC, PromotesOutOfSync::new, "R1")
            .drawnBy(Failovers::aloneInSync)
            .does("promotes a replica that is out of sync when none in sync answers")
            .needs("crash of a leader that is alone in sync", "Kafka's unclean leader election"));
  }

  private static List<Exhibit> ofDurabilities() {
    return List.of(
        replica("replication-6", Mode.SYNC, SwitchesAtOnce::new, "R1")
            .drawnBy(Failovers::switching)
            .does(
                "switches the mode without keeping the promises of the old one until all know the new one")
            .needs("crash of a leader that is alone in sync, during a switch", ""),
        replica("switching-1", Mode.SYNC, LetsGoTooSoon::new, "R1")
            .drawnBy(Failovers::switchingUnheard)
            .does(
                "keeps the promises of the old mode only until its own disk has the new configuration")
            .needs("crashes of members in sync, during a switch of which nobody hears", ""),
        replica("switching-2", Mode.SYNC, AcknowledgesByTheOldMode::new, "R1")
            .drawnBy(Failovers::switchingBusily)
            .does("acknowledges by the old mode alone until it decides on the new one")
            .needs("crash of a leader that is alone in sync, during a switch", ""),
        replica("switching-3", Mode.SYNC, DecidesTooSoon::new, "R1")
            .drawnBy(Failovers::switching)
            .does("decides on the new mode before earlier writes are safe by its rule")
            .needs("crash of a leader that is alone in sync, during a switch", ""),
        replica("switching-4", Mode.SYNC, LeavesThoseInSync::new, "R1")
            .drawnBy(Failovers::switchingDown)
            .does("switches to ASYNC while only the members in sync hold what SYNC has promised")
            .needs("crash of a leader that was alone in sync, after a switch", ""),
        replica("replication-7", Mode.SEMI_SYNC, GoesOnSilently::new, "R1")
            .drawnBy(Failovers::often)
            .does("continues without followers, and does not announce it")
            .needs("failover", ""),
        replica("replication-8", Mode.SEMI_SYNC, NeverWaitsAgain::new, "R1")
            .does("never waits for its followers again after it continued without them")
            .needs("followers away for a second", ""),
        replica("replication-9", Mode.QUORUM, TellsAppliedTooSoon::new, "R2")
            .drawnBy(Failovers::wishing)
            .does("says that it has applied what it has only flushed")
            .needs("none", ""),
        replica("replication-10", Mode.ASYNC, IgnoresTheWish::new, "R1")
            .drawnBy(Failovers::wishing)
            .does("acknowledges by its mode and ignores the durability that the client asked for")
            .needs("failover", ""),
        replica("replication-11", Mode.ASYNC, AnswersBeforeFlush::new, "R3")
            .drawnBy(Failovers::withoutFailover)
            .does("answers reads with values that the leader's own disk does not have yet")
            .needs("crash of the leader, without a failover", ""));
  }

  private static List<Exhibit> ofSnapshots() {
    return List.of(
        replica("bootstrap-1", Mode.QUORUM, InstallsHalfASnapshot::new, "R8")
            .drawnBy(Failovers::farBehind)
            .does("takes the first chunk of a snapshot for the whole snapshot")
            .needs("a follower that is away while much is written", ""),
        replica("bootstrap-2", Mode.QUORUM, SnapshotsTheUncommitted::new, "S4")
            .does("takes a snapshot of all applied entries, committed or not")
            .needs("a leader that is cut off", ""),
        replica("bootstrap-3", Mode.QUORUM, ForgetsSessions::new, "R6")
            .drawnBy(Failovers::farBehind)
            .does("restores a snapshot without its client sessions")
            .needs("restart, and an answer that is lost", ""),
        replica("bootstrap-4", Mode.QUORUM, JoinsWithAGap::new, "R4")
            .drawnBy(Failovers::farBehind)
            .does(
                "appends the first entries that arrive after a snapshot, whether they follow it or not")
            .needs("messages lost", ""));
  }

  private static List<Exhibit> ofLostDisks() {
    return List.of(
        replica("rejoin-1", Mode.QUORUM, TrustsAnEmptyDisk::new, "R1")
            .drawnBy(LostDisks::held)
            .does("stays a voting member after it lost its disk")
            .needs("lost disk, then a failover", ""),
        replica("rejoin-2", Mode.QUORUM, BelievesTheFirst::new, "R1")
            .drawnBy(LostDisks::promised)
            .does("asks only one other member for its epoch after it lost its disk")
            .needs("lost disk while an old leader still runs", ""),
        operator("rejoin-3", Mode.QUORUM, CountsLostDisks::new, "R1")
            .drawnBy(LostDisks::promisedBefore)
            .does("counts a promise that was made on a disk that is lost")
            .needs(
                "lost disk during a promotion",
                "Michael, Ports, Sharma and Szekeres, 2017, of Viewstamped Replication's recovery"));
  }

  private static ExhibitEntry replica(
      String number, Mode mode, Supplier<? extends Replica> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(
            name -> new ReplicaSubject(name, mode, twin, Operator::new), new ReplicaSubject(mode));
  }

  private static ExhibitEntry operator(
      String number, Mode mode, Supplier<? extends Operator> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(
            name -> new ReplicaSubject(name, mode, () -> new Replica(mode), twin),
            new ReplicaSubject(mode));
  }
}
