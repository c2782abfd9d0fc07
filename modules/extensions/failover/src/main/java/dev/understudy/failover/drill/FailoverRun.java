package dev.understudy.failover.drill;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Failover;
import dev.understudy.failover.Orchestrator.Phase;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The failover of a leader whose machine has a fault, with one kind of fence. Two clients write
 * through the router; a third one, the insider, keeps its connection to the first leader.
 */
public final class FailoverRun implements AutoCloseable {
  private static final String LEADER = Deployment.LEADER;
  private static final String INSIDER = "insider";
  private static final List<String> CLIENTS = List.of(INSIDER, "alice", "bob");

  /**
   * The result.
   *
   * @param overwritten checkpoints that the storage accepted after one of a later epoch
   * @param splitBrain lost writes that the old leader acknowledged after the promotion
   * @param lag other acknowledged writes that are lost
   * @param recovery the longest time during the fault in which no write through the router was
   *     acknowledged and kept; null if clients are not served when the fault ends
   * @param at when the fault began
   * @param failovers those that the orchestrator completed during the fault
   */
  public record Result(
      int overwritten,
      int splitBrain,
      int lag,
      Duration recovery,
      Duration at,
      List<Failover> failovers) {
    /** Whether the old leader did harm. */
    public boolean isDamaged() {
      return overwritten + splitBrain > 0;
    }
  }

  private final Cluster cluster;
  private final Mode mode;
  private final Fencing fencing;
  private final Deployment deployment;
  private final RandomStream random;
  private int writes;

  /** Starts the cluster of this seed. */
  public FailoverRun(long seed, Mode mode, Fencing fencing) {
    this(seed, mode, fencing, fencing::newStorage);
  }

  private FailoverRun(long seed, Mode mode, Fencing fencing, Supplier<Node> storage) {
    this.cluster = Cluster.simulated(seed);
    this.mode = mode;
    this.fencing = fencing;
    this.random = new RandomStream(seed, "failover");
    this.deployment = new Deployment(cluster, new Plan(mode, fencing), Orchestrator::new, storage);
    cluster.join(INSIDER, new Client(LEADER));
    deployment.client("alice");
    deployment.client("bob");
  }

  /** Starts a cluster that relies on {@link Fencing#EPOCH}, but whose storage forgets epochs. */
  public static FailoverRun withForgetfulStorage(long seed, Mode mode) {
    return new FailoverRun(seed, mode, Fencing.EPOCH, ForgetfulStorage::new);
  }

  /** Causes this trouble at the leader, ends it after some seconds, and counts the damage. */
  public Result play(LeaderFault trouble) {
    write(random.nextDuration(Duration.ofSeconds(1), Duration.ofSeconds(2)));
    if (trouble == LeaderFault.DELAYED_WRITE) {
      Traffic toStorage = new Traffic(LEADER, "storage", "");
      cluster.begin(new Fault.Delay(toStorage, Duration.ofSeconds(3), Duration.ofSeconds(4), 0));
      write(Duration.ofMillis(200));
    }
    Duration at = cluster.now();
    List<Long> faults = faults(trouble).stream().map(cluster::begin).toList();
    write(random.nextDuration(Duration.ofSeconds(5), Duration.ofSeconds(7)));
    Duration until = cluster.now();
    faults.forEach(cluster::end);
    write(Duration.ofSeconds(1));
    return judge(at, until);
  }

  private List<Fault> faults(LeaderFault trouble) {
    List<String> machine = fencing.machine(LEADER);
    List<Fault> faults = new ArrayList<>();
    switch (trouble) {
      case CRASH -> machine.forEach(node -> faults.add(new Fault.Crash(node, null)));
      case PAUSE ->
        machine.forEach(node -> {
          faults.add(new Fault.Isolate(node)); // ends first: a suspended machine gets nothing
          faults.add(new Fault.Pause(node));
        });
      case PARTITION, DELAYED_WRITE, PARTITION_AND_FENCE_DOWN -> faults.add(partition(machine));
      case FENCE_DOWN -> {}
      case CHAOS -> {
        faults.add(partition(machine));
        faults.addAll(badDay());
      }
    }
    boolean isFenceDown =
        trouble == LeaderFault.FENCE_DOWN || trouble == LeaderFault.PARTITION_AND_FENCE_DOWN;
    if (isFenceDown && !fencing.fences().isEmpty()) {
      List<String> fences = fencing.fences();
      faults.add(new Fault.Crash(fences.get(fences.size() - 1), null));
    }
    return faults;
  }

  private List<Fault> badDay() {
    Duration up = random.nextDuration(Duration.ofMillis(100), Duration.ofSeconds(1));
    return List.of(
        new Fault.CrashLoop("orchestrator", up, Duration.ofMillis(50)),
        new Fault.CrashLoop("observer-1", Duration.ofSeconds(1), Duration.ofMillis(100)),
        new Fault.Loss(Traffic.ALL, 0.1),
        new Fault.Duplication(Traffic.ALL, 0.1),
        new Fault.Delay(Traffic.ALL, Duration.ZERO, Duration.ofMillis(30), 0.01),
        new Fault.Reordering(Traffic.ALL));
  }

  /** The storage and the power switch have a network of their own, so a partition spares them. */
  private Fault partition(List<String> machine) {
    List<String> inside = new ArrayList<>(machine);
    inside.add(INSIDER);
    List<String> outside = new ArrayList<>(List.of("alice", "bob", "router", "orchestrator"));
    outside.addAll(Deployment.OBSERVERS);
    outside.addAll(deployment.members());
    outside.addAll(fencing.leaseServers());
    outside.removeAll(inside);
    return new Fault.Partition(List.of(inside, outside));
  }

  /** Lets time pass while each client writes. */
  public void write(Duration duration) {
    Duration end = cluster.now().plus(duration);
    while (cluster.now().compareTo(end) < 0) {
      for (String name : CLIENTS) {
        if (cluster.state(name, Client.State.class).waiting() == 0) {
          cluster.client(name).put("x", "" + ++writes);
        }
      }
      cluster.runFor(random.nextDuration(Duration.ofMillis(20), Duration.ofMillis(60)));
    }
  }

  private Result judge(Duration at, Duration until) {
    checkLeaders();
    int overwritten = cluster.state("storage", FencedStorage.State.class).overwritten();
    History<Command, String> history = History.of(cluster.trace());
    settle();
    List<Failover> failovers = deployment.orchestrator().failovers();
    Duration promoted =
        failovers.isEmpty() ? cluster.now() : failovers.get(0).began().get(Phase.REROUTE);

    Set<Command> kept = new LinkedHashSet<>();
    deployment.replica(LEADER).log().stream()
        .filter(entry -> entry.request() != null)
        .forEach(entry -> kept.add(entry.request().command()));
    int splitBrain = 0;
    int lag = 0;
    for (Operation<Command, String> write : history.operations()) {
      if (write.outcome().isOk() && !kept.contains(write.command())) {
        boolean isAfterPromotion = write.returned().compareTo(promoted) > 0;
        splitBrain += isAfterPromotion ? 1 : 0;
        lag += isAfterPromotion ? 0 : 1;
      }
    }
    int lost = splitBrain + lag;
    InvariantBroken.unless(
        lost == 0 || mode == Mode.ASYNC, "R1 QUORUM loses nothing", () -> lost + " are lost");
    Duration recovery = recovery(history, kept, at, until);
    return new Result(overwritten, splitBrain, lag, recovery, at, failovers);
  }

  private static Duration recovery(
      History<Command, String> history, Set<Command> kept, Duration at, Duration until) {
    List<Duration> served = history.operations().stream()
        .filter(write -> write.outcome().isOk() && !write.client().equals(INSIDER))
        .filter(write -> write.called().compareTo(at) > 0 && kept.contains(write.command()))
        .map(Operation::returned)
        .filter(returned -> returned.compareTo(until) < 0)
        .sorted()
        .toList();
    Duration last = at;
    Duration longest = Duration.ZERO;
    for (Duration next : served) {
      longest = Collections.max(List.of(longest, next.minus(last)));
      last = next;
    }
    return last.compareTo(until.minusSeconds(1)) > 0 ? longest : null;
  }

  private void checkLeaders() {
    SortedMap<Long, String> leaders = new TreeMap<>();
    cluster.trace().events().forEach(event -> {
      if (event instanceof RoleChanged change && change.role().equals("leader")) {
        String other = leaders.putIfAbsent(change.epoch(), change.node());
        InvariantBroken.unless(
            other == null || other.equals(change.node()),
            "O1 an epoch has one leader",
            () -> other + " and " + change.node() + " lead " + change.epoch());
      }
    });
  }

  /** Restarts the nodes repeatedly, because an order to the power switch may still be under way. */
  private void settle() {
    Duration limit = cluster.now().plusSeconds(20);
    do {
      restartAll();
      cluster.runFor(Duration.ofMillis(50));
      InvariantBroken.unless(
          cluster.now().compareTo(limit) < 0,
          "O7 service returns",
          () -> "20 s after all faults have ended: " + deployment.orchestrator());
    } while (!isSettled());
  }

  private void restartAll() {
    List<String> all = new ArrayList<>(deployment.members());
    all.addAll(fencing.fences());
    all.add("orchestrator");
    all.stream().filter(node -> !cluster.isRunning(node)).forEach(cluster::restart);
  }

  /** Whether the orchestrator's leader leads, and all members have its log. */
  private boolean isSettled() {
    return deployment.orchestrator().phase() == Phase.WATCH
        && deployment.replica(deployment.orchestrator().leader()).isLeader()
        && deployment.members().stream()
                .map(member -> deployment.replica(member).log())
                .distinct()
                .count()
            == 1;
  }

  /** The cluster, for other uses than {@link #play}. */
  public Cluster cluster() {
    return cluster;
  }

  /** The nodes in the cluster. */
  public Deployment deployment() {
    return deployment;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
