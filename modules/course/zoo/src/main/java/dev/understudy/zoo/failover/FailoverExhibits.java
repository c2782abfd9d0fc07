package dev.understudy.zoo.failover;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.zoo.failover.chaos.FailoverProtocol;
import java.util.ArrayList;
import java.util.List;

/** The same failover behind a fence that does not hold. */
public final class FailoverExhibits {
  private FailoverExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        twin("Z11", Fencing.NONE)
            .does("promotes a new leader without a fence")
            .needs("a partition or a pause", "GitHub, October 2018"),
        twin("Z12", Fencing.STONITH_THAT_LIES)
            .drawnBy(FailoverExhibits::cutOff)
            .does("takes the old leader for stopped because a power switch says so")
            .needs("a power switch that is connected to another machine", "GitHub, December 2012"));
  }

  /** The first leader is cut off for longer than a power switch takes; it still reaches the storage. */
  private static Schedule cutOff(Subject subject, long seed) {
    List<String> others = new ArrayList<>(List.of("byzantium", "cyrene"));
    others.addAll(subject.bystanders());
    Fault partition = new Fault.Partition(List.of(List.of(Deployment.LEADER), others));
    return new Script(subject, seed)
        .pass(500, 1500)
        .breaks(partition, 4000)
        .pass(4000, 4500)
        .of(3);
  }

  private static ExhibitEntry twin(String number, Fencing fencing) {
    return new ExhibitEntry(number, fencing, "O1")
        .subjects(
            name -> FailoverProtocol.subject(name, fencing),
            FailoverProtocol.all().get(0));
  }
}
