package dev.understudy.zoo.coordination;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.cluster.Node;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.zoo.coordination.chaos.LockSubject;
import java.util.List;
import java.util.function.Supplier;

/** The broken twins of sessions, watches and locks. */
public final class CoordinationExhibits {
  private CoordinationExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        twin("coordination-1", new OpenStorage(), "CO2", LockSubject::node, OpenStorage::new)
            .does("relies on the lock, and sends no fencing token that the storage checks")
            .needs("a pause, or a write that is delayed", "Kleppmann, 2016"),
        node("coordination-2", AsksNoSession::new, "CO1")
            .drawnBy(Schedules::lateRequests)
            .does("lets a client delete the lock after its session has ended")
            .needs("a pause", "DEL without a look at the value, Redis documentation of SET"),
        node("coordination-3", ForgetsAnswers::new, "CO5")
            .drawnBy(Schedules::lostAnswers)
            .does("refuses the lock to a client that has it and was not told")
            .needs("an answer that is lost", "ZOOKEEPER-1262"),
        node("coordination-4", WatchesFromNow::new, "CO3")
            .does("misses what changes between two watches")
            .needs("two changes in short order", "ZooKeeper Programmer's Guide, Watches"));
  }

  private static ExhibitEntry node(
      String number, Supplier<? extends CoordinationNode> twin, String breaks) {
    return twin(number, twin.get(), breaks, twin, FencedStorage::new);
  }

  private static ExhibitEntry twin(
      String number,
      Object twin,
      String breaks,
      Supplier<? extends Node> nodes,
      Supplier<Node> storages) {
    return new ExhibitEntry(number, twin, breaks)
        .subjects(name -> new LockSubject(name, nodes, storages), new LockSubject());
  }
}
