package dev.understudy.zoo.activeactive;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.cluster.fault.Fault.DiskLost;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject.Act;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/** The broken twins of {@link ActiveActiveNode}. */
public final class ActiveActiveExhibits {
  private ActiveActiveExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        twin("Z19", "C7", Strategy.HYBRID_CLOCK, TrustsWallClocks::new)
            .does("lets the wall clocks of the nodes decide which write is the last")
            .needs("a clock that is ahead", "Kingsbury, The trouble with timestamps, 2013"),
        twin("Z20", "C1", Strategy.HYBRID_CLOCK, ForgetsTimes::new)
            .does(
                "has a hybrid clock that ignores the times of clients, of other nodes and of its log")
            .needs("a clock that is ahead, or is set back", ""),
        twin("activeactive-1", "C8", Strategy.SIBLINGS, AssumesSeen::new)
            .does("takes for seen by a client whatever the node itself knows")
            .needs("two clients at one node", "version vectors without dots"),
        twin("activeactive-2", "C5", Strategy.SIBLINGS, KeepsItsName::new)
            .drawnBy(ActiveActiveExhibits::diskIsLost)
            .does("counts its writes from 1 again after it has lost its disk")
            .needs("a lost disk", "basho/riak_kv #679"));
  }

  /** A swarm seldom writes to the node that has just lost its disk. */
  private static Schedule diskIsLost(Subject subject, long seed) {
    Script script = new Script(subject, seed);
    int node = script.random().nextInt(3);
    script.act(new Act("alice", node, node, "x")).pass(1, 200);
    script.breaks(new DiskLost(subject.names().get(node)), 10).pass(10, 100);
    return script.act(new Act("bob", node, node, "y")).pass(1, 100).of(3);
  }

  private static ExhibitEntry twin(
      String number,
      String invariant,
      Strategy strategy,
      BiFunction<ConflictStrategy, Duration, ActiveActiveNode> twin) {
    return new ExhibitEntry(number, twin.apply(strategy.rule(), Duration.ZERO), invariant)
        .subjects(
            name -> new ActiveActiveSubject(
                name, strategy, () -> twin.apply(strategy.rule(), ActiveActiveSubject.MAX_OFFSET)),
            new ActiveActiveSubject(strategy));
  }
}
