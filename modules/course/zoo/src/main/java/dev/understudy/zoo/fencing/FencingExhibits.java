package dev.understudy.zoo.fencing;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.zoo.fencing.chaos.LeaseAct;
import dev.understudy.zoo.fencing.chaos.LeaseSubject;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** The broken twins of the fences. */
public final class FencingExhibits {
  private static final IntUnaryOperator ALL = IntUnaryOperator.identity();

  private FencingExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        twin("Z8", new OpenStorage(), "L2", LeaseServer::new, ALL, OpenStorage::new)
            .does("relies on the lease, and does not check the epoch of a write")
            .needs("a pause, or a write that is delayed", "Kleppmann, 2016"),
        twin(
                "Z9",
                new ForgetsEpochs(Duration.ofSeconds(1)),
                "L1",
                ForgetsEpochs::new,
                ALL,
                FencedStorage::new)
            .does("keeps the lowest epoch that may have a lease in memory only")
            .needs("restart of a lease server", ""),
        twin(
                "fencing-1",
                new CountsOneServerLess(),
                "L3",
                LeaseServer::new,
                new CountsOneServerLess(),
                FencedStorage::new)
            .does("takes half of the lease servers for a majority")
            .needs("a partition", "Elasticsearch, minimum_master_nodes"),
        new ExhibitEntry("fencing-2", new ActsOnOverdueTimer(List.of(), 0, Duration.ZERO), "L2")
            .subjects(
                name -> new LeaseSubject(
                    name, LeaseServer::new, ALL, ActsOnOverdueTimer::new, OpenStorage::new),
                new LeaseSubject("lease-alone", LeaseServer::new, ALL, OpenStorage::new))
            .drawnBy(FencingExhibits::pausedAndReplaced)
            .does("writes when an overdue timer fires, and checks its lease only on a message")
            .needs("a pause", ""));
  }

  /** No write is delayed, so a lease that is checked is enough even for an open storage. */
  private static Schedule pausedAndReplaced(Subject subject, long seed) {
    return new Script(subject, seed)
        .pass(400, 600)
        .breaks(new Fault.Pause("alice"), 1000)
        .pass(150, 250)
        .act(new LeaseAct.Replace())
        .pass(1000, 1100)
        .of(3);
  }

  private static ExhibitEntry twin(
      String number,
      Object twin,
      String breaks,
      Function<Duration, Node> servers,
      IntUnaryOperator counting,
      Supplier<Node> storages) {
    return new ExhibitEntry(number, twin, breaks)
        .subjects(name -> new LeaseSubject(name, servers, counting, storages), new LeaseSubject());
  }
}
