package dev.understudy.zoo;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.stateless.Database;
import dev.understudy.stateless.LoadBalancer;
import dev.understudy.zoo.stateless.AcceptsOlder;
import dev.understudy.zoo.stateless.DatabaseAcksBeforeFlush;
import dev.understudy.zoo.stateless.ForgetsResult;
import dev.understudy.zoo.stateless.NeverRetries;
import dev.understudy.zoo.stateless.NoSessionTable;
import dev.understudy.zoo.stateless.TableNotSaved;
import dev.understudy.zoo.stateless.TrustsTheSilent;
import dev.understudy.zoo.stateless.chaos.PoolSubject;
import dev.understudy.zoo.stateless.chaos.StatelessSubject;
import java.util.List;
import java.util.function.Supplier;

/** The twins of the database and of the load balancer. */
final class StatelessExhibits {
  private StatelessExhibits() {}

  static List<Exhibit> all() {
    return List.of(
        database("Z14.4", DatabaseAcksBeforeFlush::new, "X3")
            .drawnBy(Restarts::often)
            .does("answers before the write is durable")
            .needs("crash of the database", "etcd issue 14370"),
        database("stateless-1", NoSessionTable::new, "X1")
            .does("takes every message for a new command")
            .needs("lost answer", ""),
        database("stateless-2", TableNotSaved::new, "X1")
            .drawnBy(Restarts::often)
            .does("forgets in a crash which requests it has answered")
            .needs("crash between a command and its repetition", ""),
        database("stateless-3", AcceptsOlder::new, "X1")
            .does("recognises the last number of a client only, not one that comes late")
            .needs("delay", ""),
        database("stateless-4", ForgetsResult::new, "X2")
            .does("knows that a command was applied, and not what it had answered")
            .needs("lost answer", ""),
        balancer("stateless-5", NeverRetries::new, "X4")
            .does("leaves the requests of a silent API node to the clients")
            .needs("crash of an API node", ""),
        balancer("stateless-6", TrustsTheSilent::new, "X5")
            .does("keeps sending requests to API nodes that do not answer")
            .needs("crash of an API node", ""));
  }

  private static ExhibitEntry database(
      String number, Supplier<? extends Database> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> new StatelessSubject(name, twin), new StatelessSubject());
  }

  private static ExhibitEntry balancer(
      String number, Supplier<? extends LoadBalancer> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> new PoolSubject(name, twin), new PoolSubject());
  }
}
