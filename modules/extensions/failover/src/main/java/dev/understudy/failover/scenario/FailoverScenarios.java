package dev.understudy.failover.scenario;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.failover.Switchover;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.Detection;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.Rerouting;
import dev.understudy.replication.Mode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** Stories about replacing a leader. */
public final class FailoverScenarios {
  private static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine

  private FailoverScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        new Scenario(
            "automatic-failover",
            "Two of three observers suspect the leader; it is fenced and replaced, its client goes on",
            cluster -> automatic(cluster, Rerouting.LOAD_BALANCER)),
        DesignWeakness.OUTAGE.shownBy(new Scenario(
            "failover-behind-dns",
            "The new leader is ready, but the client uses the old address until it expires",
            cluster -> automatic(cluster, Rerouting.DNS))),
        new Scenario(
            "failback",
            "The first leader returns as a follower; a planned switchover makes it lead without loss",
            FailoverScenarios::failback));
  }

  private static Verdict automatic(Cluster cluster, Rerouting rerouting) {
    Plan plan = new Plan(Mode.QUORUM, Fencing.EPOCH, Detection.QUICK, rerouting, Duration.ZERO);
    Deployment deployment = new Deployment(cluster, plan);
    Client alice = deployment.client("alice");
    cluster.await(alice.put("toy", "left paw"));
    cluster.crash(Deployment.LEADER);
    Duration crashed = cluster.now();
    Future<Outcome<String>> next = alice.put("toy", "right paw");
    cluster.runUntil(next::isComplete, LIMIT);
    Duration outage = cluster.now().minus(crashed);
    boolean isKept = cluster.await(alice.get("toy")).equals(Outcome.ok("right paw"));
    cluster.runUntil(() -> !deployment.orchestrator().failovers().isEmpty(), LIMIT);
    List<Failover> failovers = deployment.orchestrator().failovers();
    Duration ready = failovers.get(0).ended().minus(crashed);
    return new Verdict(
        isKept && failovers.size() == 1,
        failovers.get(0).leader() + " was ready after " + ready.toMillis() + " ms; alice waited "
            + outage.toMillis() + " ms");
  }

  private static Verdict failback(Cluster cluster) {
    Deployment deployment = new Deployment(cluster, new Plan(Mode.ASYNC, Fencing.EPOCH));
    Client alice = deployment.client("alice");
    Switchover operator = cluster.join("operator", new Switchover("router", "orchestrator"));
    cluster.await(alice.put("toy", "left paw"));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash(Deployment.LEADER);
    cluster.await(alice.put("toy", "right paw"));
    String second = deployment.orchestrator().leader();
    cluster.restart(Deployment.LEADER);
    Future<Outcome<String>> during = alice.put("toy", "both paws");
    Future<?> switchover = operator.to(Deployment.LEADER);
    cluster.await(switchover.otherwiseEmpty());
    if (switchover.failed()) { // on a busy machine the leader may not hand over in time
      return new Verdict(false, switchover.cause().getMessage());
    }
    cluster.await(during);
    boolean isKept = cluster.await(alice.get("toy")).equals(Outcome.ok("both paws"));
    String last = deployment.orchestrator().leader();
    return new Verdict(
        isKept && !second.equals(last) && last.equals(Deployment.LEADER),
        second + " led while " + Deployment.LEADER + " was down, now " + last + " leads again");
  }
}
