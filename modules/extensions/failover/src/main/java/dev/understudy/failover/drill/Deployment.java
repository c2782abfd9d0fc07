package dev.understudy.failover.drill;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.failover.CheckpointingReplica;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Resolver;
import dev.understudy.failover.Router;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replicas with automatic failover: three observers, an orchestrator, a router for the clients, and
 * the fences. Athens leads first.
 */
public final class Deployment {
  /** The observers. Two of them have to agree. */
  public static final List<String> OBSERVERS = List.of("observer-1", "observer-2", "observer-3");

  /** The first leader. */
  public static final String LEADER = "athens";

  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final Duration POWER_DELAY = Duration.ofMillis(500);
  private static final long LOSS_BUDGET = 100;

  private final Cluster cluster;
  private final Plan plan;
  private final Fencing fencing;
  private final List<String> members;

  /**
   * What a deployment consists of.
   *
   * @param mode how the replicas acknowledge writes. They are {@link LogReplica}s, so {@link
   *     Mode#SEMI_SYNC} never continues alone, and {@link Mode#SYNC} waits for a failed member
   * @param quietPeriod as in {@link Settings}
   */
  public record Plan(
      Mode mode, Fencing fencing, Detection detection, Rerouting rerouting, Duration quietPeriod) {
    /** Refuses settings that make no sense. */
    public Plan {
      Require.notNegative("quietPeriod", quietPeriod);
    }

    /** A plan with quick detection, a load balancer, and no quiet period. */
    public Plan(Mode mode, Fencing fencing) {
      this(mode, fencing, Detection.QUICK, Rerouting.LOAD_BALANCER, Duration.ZERO);
    }
  }

  /** Starts all nodes. */
  public Deployment(Cluster cluster, Plan plan) {
    this(cluster, plan, Orchestrator::new);
  }

  /** Starts all nodes, with an orchestrator of your choice. */
  public Deployment(Cluster cluster, Plan plan, Function<Settings, Node> orchestrator) {
    this(cluster, plan, orchestrator, plan.fencing()::newStorage);
  }

  Deployment(
      Cluster cluster, Plan plan, Function<Settings, Node> orchestrator, Supplier<Node> storage) {
    this.cluster = cluster;
    this.plan = plan;
    this.fencing = plan.fencing();
    this.members = List.of(LEADER, "byzantium", "cyrene").subList(0, fencing.members());
    cluster.attach(storage, "storage");
    startFences();
    cluster.start(
        () -> new CheckpointingReplica(plan.mode(), "storage", fencing.leaseServers(), LEASE),
        members.toArray(String[]::new));
    cluster.attach(
        () -> new Observer(plan.detection().interval(), plan.detection().detectors()),
        OBSERVERS.toArray(String[]::new));
    startRouting();
    Settings settings = new Settings(
        OBSERVERS,
        2,
        fencing.fences(),
        fencing.confirmations(),
        LOSS_BUDGET,
        "router",
        plan.quietPeriod());
    cluster.attach(() -> orchestrator.apply(settings), "orchestrator");
  }

  private void startRouting() {
    Rerouting rerouting = plan.rerouting();
    if (rerouting != Rerouting.LOAD_BALANCER) {
      cluster.attach(() -> new Resolver("router", rerouting.timeToLive()), "resolver");
    }
    boolean isAnnounced = rerouting == Rerouting.FLOATING_ADDRESS;
    cluster.attach(() -> isAnnounced ? new Router("resolver") : new Router(), "router");
  }

  private void startFences() {
    if (!fencing.leaseServers().isEmpty()) {
      cluster.attach(() -> new LeaseServer(LEASE), fencing.leaseServers().toArray(String[]::new));
    }
    if (fencing.fences().contains("power")) {
      Consumer<String> outlet = fencing.isLying() ? machine -> {} : cluster::powerOff;
      cluster.attach(() -> new PowerSwitch(POWER_DELAY, outlet), "power");
    }
  }

  /** A client that finds the leader as the plan says. */
  public Client client(String name) {
    return cluster.join(name, new Client(plan.rerouting().entrance()));
  }

  /** The replicas. */
  public List<String> members() {
    return members;
  }

  /** The orchestrator's state. */
  public Orchestrator.State orchestrator() {
    return cluster.state("orchestrator", Orchestrator.State.class);
  }

  /** A replica's state. */
  public LogReplica.State replica(String member) {
    return cluster.state(member, LogReplica.State.class);
  }
}
