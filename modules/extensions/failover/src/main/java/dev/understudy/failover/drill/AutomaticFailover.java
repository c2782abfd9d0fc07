package dev.understudy.failover.drill;

import dev.understudy.cluster.Cluster;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.List;

/** A {@link Deployment} in a {@link FailoverDrill}. */
public record AutomaticFailover(Plan plan) implements FailoverDrill.Protocol {
  private static final List<Phase> PHASES = List.of(
      new Phase("detect", "confirm"),
      new Phase("confirm", "fence"),
      new Phase("fence", "survey"),
      new Phase("promote", "reroute"),
      new Phase("re-route", "watch"),
      new Phase("reconnect", ""));

  @Override
  public Mode mode() {
    return plan.mode();
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    Deployment deployment = new Deployment(cluster, plan);
    clients.forEach(deployment::client);
    deployment.client("auditor");
  }

  @Override
  public boolean hasRouter() {
    return true;
  }

  @Override
  public String leader(Cluster cluster) {
    return cluster.state("orchestrator", Orchestrator.State.class).leader();
  }

  @Override
  public List<String> machine(String member) {
    return plan.fencing().machine(member);
  }

  @Override
  public List<String> bystanders() {
    List<String> names = new ArrayList<>(List.of("orchestrator", "router"));
    names.addAll(Deployment.OBSERVERS);
    if (plan.rerouting() != Rerouting.LOAD_BALANCER) {
      names.add("resolver");
    }
    names.addAll(plan.fencing().leaseServers());
    return names;
  }

  @Override
  public List<Phase> phases() {
    List<Phase> phases = new ArrayList<>(PHASES);
    int members = plan.fencing().members();
    if (plan.mode().copies(members, 1) == members || plan.fencing() == Fencing.NO_WITNESS) {
      phases.add(phases.size() - 1, FailoverDrill.WAIT_FOR_MEMBER);
    }
    return List.copyOf(phases);
  }

  @Override
  public List<String> violations(Cluster cluster) {
    int overwrites = cluster.state("storage", FencedStorage.State.class).overwritten();
    return overwrites == 0
        ? List.of()
        : List.of("O1 the shared storage took " + overwrites + " writes of a replaced leader");
  }
}
