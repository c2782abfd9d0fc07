package dev.understudy.coordination.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.Crash;
import dev.understudy.coordination.Coordination;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.coordination.Session;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Two servers, three workers that run an orchestrator, and the three coordination nodes that they all
 * rely on. The machines can be stopped and started by a program.
 */
public final class WorkerSite {
  /** The coordination nodes. */
  public static final List<String> NODES = List.of("athens", "byzantium", "cyrene");

  /** The nodes that do the work of the service. */
  public static final List<String> SERVERS = List.of("server-1", "server-2");

  /** The nodes that run the orchestrator. */
  public static final List<String> WORKERS = List.of("worker-1", "worker-2", "worker-3");

  /** How long a node may be silent. */
  public static final Duration TIME_TO_LIVE = Duration.ofSeconds(1);

  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);

  /** Runs a program in each of its sessions. */
  private static final class Agent extends Session {
    private final Consumer<Coordination> program;

    Agent(Consumer<Coordination> program) {
      super(TIME_TO_LIVE);
      this.program = program;
    }

    @Override
    protected void onSession() {
      program.accept(this);
    }
  }

  private final Cluster cluster;

  // In real time the workers change these on their own threads. A crash has its fault's number.
  private final Map<String, Long> crashes = Collections.synchronizedMap(new TreeMap<>());
  private final List<String> replaced = Collections.synchronizedList(new ArrayList<>());

  /**
   * Starts all nodes.
   *
   * @param orchestrator starts the program of a worker; gets its session and a function that
   *     replaces a node
   */
  public WorkerSite(Cluster cluster, BiConsumer<Coordination, Consumer<String>> orchestrator) {
    this.cluster = cluster;
    cluster.start(() -> new CoordinationNode(ELECTION_TIMEOUT), NODES.toArray(String[]::new));
    cluster.attach(
        () -> new Agent(server -> server.claim("server/" + server.self())),
        SERVERS.toArray(String[]::new));
    cluster.attach(
        () -> new Agent(worker -> orchestrator.accept(worker, this::replace)),
        WORKERS.toArray(String[]::new));
  }

  /** Crashes a node, which does not restart by itself. */
  public void crash(String node) {
    crashes.put(node, cluster.begin(new Crash(node, null)));
  }

  /** Switches the machine of this node off, if it is still running, and on again. */
  public void replace(String node) {
    replaced.add(node);
    Long crash = crashes.remove(node);
    cluster.end(crash == null ? cluster.begin(new Crash(node, null)) : crash);
  }

  /** The nodes that were replaced, in order. */
  public List<String> replaced() {
    return List.copyOf(replaced);
  }

  /** The value of a key on which the running coordination nodes agree; null if it is absent. */
  public String value(String key) {
    return NODES.stream()
        .filter(cluster::isRunning)
        .map(node -> cluster.state(node, RaftNode.State.class))
        .max((one, other) -> Long.compare(one.commitIndex(), other.commitIndex()))
        .map(state -> state.data().get(key))
        .orElse(null);
  }

  /** Whether all servers and workers run and are registered, and one worker leads. */
  public boolean isComplete() {
    return value("leader") != null
        && SERVERS.stream().allMatch(node -> isRegistered("server/", node))
        && WORKERS.stream().allMatch(node -> isRegistered("worker/", node));
  }

  private boolean isRegistered(String prefix, String node) {
    return cluster.isRunning(node) && value(prefix + node) != null;
  }
}
