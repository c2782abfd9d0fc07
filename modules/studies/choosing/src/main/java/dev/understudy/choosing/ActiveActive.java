package dev.understudy.choosing;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Read;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.checker.Drill;
import dev.understudy.checker.DrillClients;
import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;

/**
 * Two nodes in two regions that both accept writes. When one is lost, clients use the other one.
 */
final class ActiveActive {
  private static final Duration FAR = Duration.ofMillis(40); // as in a RegionDrill
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** A node that also answers the clients of a drill, which do not know about versions. */
  private static final class Shop extends ActiveActiveNode {
    private static final Duration PATIENCE = Duration.ofMillis(100);

    Shop() {
      super(LastWriterWins.BY_HYBRID_CLOCK, Duration.ofSeconds(1));
    }

    @Override
    protected Handlers handlers() {
      return super.handlers().on(Request.class, this::onRequest);
    }

    private void onRequest(String client, Request request) {
      String key = request.command().key();
      Record asked = request.command() instanceof Command.Put put
          ? new Write(key, put.value(), Context.NONE)
          : new Read(key);
      ask(self(), asked, PATIENCE, Values.class, answer -> {
        if (answer instanceof Outcome.Ok<Values> ok) {
          String value = ok.value().values().stream().findFirst().orElse(null);
          send(client, new Done(request.sequence(), value));
        }
      });
    }
  }

  /** Loses one region with its disk while clients write. */
  static DrillRun run(long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.start(Shop::new, "athens", "dublin");
      cluster.network().latency("athens", "dublin", FAR, FAR.multipliedBy(2));
      cluster.network().latency("dublin", "athens", FAR, FAR.multipliedBy(2));
      RandomStream random = new RandomStream(seed, "active-active");
      DrillClients clients =
          new DrillClients(cluster, List.of("alice", "bob", "carol"), random, LIMIT);
      cluster.runFor(random.nextDuration(Duration.ofSeconds(1), Duration.ofSeconds(2)));
      cluster.begin(new Fault.DiskLost("athens"));
      clients.awaitService(LIMIT);
      cluster.runFor(Duration.ofSeconds(1));
      clients.finish();
      return Drill.measure(cluster.trace(), DrillClients.AUDITOR);
    }
  }
}
