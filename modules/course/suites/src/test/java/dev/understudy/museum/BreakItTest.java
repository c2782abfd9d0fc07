package dev.understudy.museum;

import dev.understudy.chaos.Step;
import dev.understudy.chaos.keyvalue.KeyValueAct.Ask;
import dev.understudy.chaos.keyvalue.KeyValueAct.Help;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.museum.suite.AsyncReplicas;
import dev.understudy.museum.suite.BreakItSuite;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;

/** Cuts off the leader with one client, and promotes another leader on the other side. */
class BreakItTest extends BreakItSuite {
  @Override
  protected List<Step> steps() {
    Fault regionLoss = new Fault.RegionLoss(List.of("athens", "alice"), false);
    return List.of(
        new Step.Break(Duration.ofMillis(100), regionLoss, null),
        new Step.Act(Duration.ofMillis(200), new Ask("alice", new Command.Put("x", "1"))),
        new Step.Act(Duration.ofMillis(300), new Help(AsyncReplicas.OPERATOR, Duration.ZERO)));
  }
}
