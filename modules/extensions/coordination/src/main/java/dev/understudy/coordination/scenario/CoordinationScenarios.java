package dev.understudy.coordination.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.coordination.Orchestrator;
import dev.understudy.fencing.FencedStorage;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Stories about a lock that changes hands, and about an orchestrator without a person. */
public final class CoordinationScenarios {
  private static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine
  private static final Duration PATIENCE = Duration.ofMillis(500);
  private static final Duration TIME_TO_LIVE = Duration.ofMillis(600);

  private CoordinationScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        new Scenario(
            "lock-late-write",
            "A client is paused, loses its lock and writes: only the fencing token prevents damage",
            CoordinationScenarios::lateWrite),
        new Scenario(
            "server-fails",
            "A server fails: the workers notice it, and exactly one of them replaces it",
            cluster -> fail(cluster, site -> "server-1")),
        new Scenario(
            "worker-fails",
            "A worker fails: the leader replaces it, so that somebody watches the watcher",
            cluster -> fail(
                cluster,
                site -> WorkerSite.WORKERS.stream()
                    .filter(worker -> !worker.equals(site.value(Orchestrator.LEADER)))
                    .findFirst()
                    .orElseThrow())),
        new Scenario(
            "leader-fails",
            "The leader of the workers fails: another one is elected, and replaces it",
            cluster -> fail(cluster, site -> site.value(Orchestrator.LEADER))));
  }

  /** Alice is paused while she holds the lock; what she wrote before arrives after bob's writes. */
  private static Verdict lateWrite(Cluster cluster) {
    cluster.start(
        () -> new CoordinationNode(Duration.ofMillis(150)), "athens", "byzantium", "cyrene");
    cluster.attach(FencedStorage::new, "storage");
    cluster.join("alice", new Writer(0, 2, TIME_TO_LIVE));
    cluster.runUntil(() -> writer(cluster, "alice").holdsLock(), LIMIT);
    cluster.join("bob", new Writer(1, 2, TIME_TO_LIVE));
    cluster.pause("alice");
    cluster.runUntil(() -> writer(cluster, "bob").holdsLock(), LIMIT);
    cluster.runFor(Duration.ofMillis(50));
    cluster.resume("alice");
    cluster.runFor(Duration.ofMillis(50));
    int refused = writer(cluster, "alice").refused();
    List<Long> tokens = List.of(
        writer(cluster, "alice").tokens().get(0),
        writer(cluster, "bob").tokens().get(0));
    return new Verdict(
        refused > 0 && tokens.get(0) < tokens.get(1),
        "alice had the lock with token " + tokens.get(0) + ", bob has it with " + tokens.get(1)
            + ", and the storage refused " + refused + " of alice's writes");
  }

  private static Writer.State writer(Cluster cluster, String name) {
    return cluster.state(name, Writer.State.class);
  }

  /** One node fails, and only the orchestrator reacts. */
  private static Verdict fail(Cluster cluster, Function<WorkerSite, String> choice) {
    WorkerSite site = new WorkerSite(
        cluster, (session, replace) -> new Orchestrator(session, replace, PATIENCE).start());
    String victim = null;
    while (victim == null) { // in real time the leader may just have lost its lock
      cluster.runUntil(site::isComplete, LIMIT);
      victim = choice.apply(site);
    }
    Duration failed = cluster.now();
    site.crash(victim);
    cluster.runUntil(site::isComplete, LIMIT);
    long millis = cluster.now().minus(failed).toMillis();
    cluster.runFor(Duration.ofSeconds(3));
    return new Verdict(
        site.isComplete() && site.replaced().equals(List.of(victim)),
        victim + " failed, and " + millis + " ms later all run again; replaced: " + site.replaced()
            + "; " + site.value(Orchestrator.LEADER) + " leads");
  }
}
