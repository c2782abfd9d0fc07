package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Router;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;

/**
 * GitHub, 21 October 2018: a partition of 43 seconds moves the leader to the other coast.
 */
final class GitHub2018 {
  private static final long ANY_LOSS = 1_000_000; // entries

  static final Incident INCIDENT = new Incident(
      "github-2018",
      2018,
      "After a failover in a short partition, keeping all data can cost a day of service",
      "GitHub, \"October 21 post-incident analysis\", 30 October 2018",
      "The data center on the US East Coast was cut off for 43 seconds, and the MySQL"
          + " clusters failed over to the West Coast. The East held a few seconds of writes that"
          + " had not been replicated, and the West soon held over 30 minutes of new ones. GitHub"
          + " chose to keep both, at the price of 24 hours and 11 minutes of degraded service: it"
          + " rebuilt the East from backups, and saved the writes that only the East had, to"
          + " reconcile them. No user data was lost.",
      "GitHub decided to forbid automatic promotions from one region to another.",
      "A client in the East writes for all 43 seconds, and we count the writes that stay"
          + " behind there. Our old leader drops them, whereas GitHub saved them; its day of"
          + " recovery is not modeled. Our repair has the effect of GitHub's in this partition.",
      new Telling("two of three regions can replace a leader", cluster -> replay(cluster, 2)),
      new Telling(
          "the leader's own region has to agree that it failed", cluster -> replay(cluster, 3)));

  private GitHub2018() {}

  private static Harm replay(Cluster cluster, int suspicions) {
    cluster.start(() -> new LogReplica(Mode.ASYNC), "east-1", "east-2", "west-1", "west-2");
    List<String> observers = List.of("east-check", "west-check", "cloud-check");
    cluster.attach(
        () -> new Observer(Duration.ofSeconds(1), () -> new FixedTimeout(Duration.ofSeconds(5))),
        observers.toArray(String[]::new));
    cluster.attach(Router::new, "router");
    Settings settings =
        new Settings(observers, suspicions, List.of(), 0, ANY_LOSS, "router", Duration.ZERO);
    cluster.attach(() -> new Orchestrator(settings), "orchestrator");
    Writers writers = new Writers(cluster, "alice", "bob");
    writers.writeFor(Duration.ofSeconds(1));
    cluster.partition(
        "east-1 east-2 east-check alice",
        "west-1 west-2 west-check cloud-check orchestrator router bob");
    writers.writeFor(Duration.ofSeconds(43));
    cluster.heal();
    writers.writeFor(Duration.ofSeconds(1));
    Harm lost = writers.lost();
    return new Harm(
        lost.count(), lost.total(), "acknowledged writes stayed behind on a replaced leader");
  }
}
