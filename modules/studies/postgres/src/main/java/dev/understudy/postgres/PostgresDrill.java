package dev.understudy.postgres;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Phase;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Router;
import dev.understudy.postgres.Writers.Row;
import dev.understudy.postgres.Writers.Service;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * A PostgreSQL primary and its standby, which the {@link Orchestrator} of the course fails over while
 * clients write.
 */
public final class PostgresDrill implements AutoCloseable {
  private static final int CLIENTS = 8;
  private static final int WRITES = 1000; // acknowledged before each failure
  private static final Duration INTERVAL = Duration.ofMillis(500); // between health checks
  private static final Duration TIMEOUT =
      Duration.ofSeconds(2); // for a primary that is only silent
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long LOSS_BUDGET = 16 << 20; // bytes of the write-ahead log, with ASYNC

  /**
   * The result of a drill.
   *
   * @param outages for each failure, the longest time until the new primary serves in which no write
   *     was acknowledged and kept
   * @param lost acknowledged writes that the last primary does not have
   * @param violations broken promises
   */
  public record Report(
      List<Duration> outages, long acknowledged, long lost, List<String> violations) {}

  /** The time from a failure to the first write that the new primary acknowledged. */
  record Takeover(long failedNanos, long servedNanos) {
    /** An old primary that is cut off goes on serving, as long as its writes are not lost. */
    Duration outage(List<Row> kept) {
      long last = failedNanos;
      long longest = 0;
      for (Row row : kept) {
        if (row.beganNanos() > failedNanos && row.acknowledgedNanos() < servedNanos) {
          longest = Math.max(longest, row.acknowledgedNanos() - last);
          last = row.acknowledgedNanos();
        }
      }
      return Duration.ofNanos(Math.max(longest, servedNanos - last));
    }
  }

  private final Mode mode;
  private final SortedMap<String, PostgresServer> servers = new TreeMap<>();
  private final Cluster cluster = Cluster.local();
  private final Writers writers = new Writers(servers);
  private final List<Takeover> takeovers = new ArrayList<>();

  /** Prepares a drill of this mode, ASYNC or SYNC, with its data in this empty folder. */
  public PostgresDrill(Installation installation, Path folder, Mode mode) {
    this.mode = mode;
    installation.own(folder);
    String password = UUID.randomUUID().toString();
    for (String name : List.of("athens", "byzantium")) {
      servers.put(name, new PostgresServer(installation, folder, name, password));
    }
  }

  /** Starts the servers, what fails them over, and the clients. */
  public void start() throws IOException, InterruptedException, SQLException {
    start(new ProcessFence(servers));
  }

  /** The same, with another fence. */
  void start(Node fence) throws IOException, InterruptedException, SQLException {
    PostgresServer athens = servers.get("athens");
    athens.create();
    join(servers.get("byzantium"), athens);
    cluster.keep(Keep.EVENTS); // a drill is short, and a failed wait shows the last events
    cluster.startEach(
        name -> new ServerNode(servers.get(name), mode), servers.keySet().toArray(String[]::new));
    cluster.attach(() -> new Observer(INTERVAL, TIMEOUT, this::detector), "observer");
    cluster.attach(() -> fence, "fence");
    cluster.join("clients", writers);
    cluster.attach(() -> new Router("clients"), "router");
    Settings settings = new Settings(
        List.of("observer", "athens", "byzantium"),
        1,
        List.of("fence"),
        1,
        mode == Mode.ASYNC ? LOSS_BUDGET : 0,
        "router",
        Duration.ZERO);
    cluster.attach(() -> new Orchestrator(settings), "orchestrator"); // athens leads first
    writers.start(athens, CLIENTS);
  }

  /**
   * Suspects nobody while no standby could take over, because the fence would stop the last server.
   */
  private FailureDetector detector() {
    FailureDetector timeout = new FixedTimeout(TIMEOUT);
    return new FailureDetector() {
      @Override
      public void heartbeat(Duration now) {
        timeout.heartbeat(now);
      }

      @Override
      public boolean isSuspected(Duration now) {
        return timeout.isSuspected(now)
            && servers.values().stream().anyMatch(PostgresServer::isReady);
      }
    };
  }

  /**
   * Causes a failure of the primary under load, and waits until another server serves the clients.
   * If the standby is missing, as after a false alarm on a busy machine, it first rejoins.
   */
  public void failOver(Failure failure) throws IOException, InterruptedException {
    awaitWrites();
    int served = writers.state().services().size();
    PostgresServer victim = primary();
    if (!hasStandby(victim)) {
      restoreStandby();
      failOver(failure);
      return;
    }
    long failedAt = System.nanoTime();
    switch (failure) {
      case CRASH -> victim.crash();
      case PAUSE -> victim.pause();
      case PARTITION -> cluster.isolate(victim.name()); // clients still reach it
    }
    await("no other server takes writes", () -> writers.state().services().size() > served);
    long servedAt = writers.state().services().get(served).sinceNanos();
    takeovers.add(new Takeover(failedAt, servedAt));
    awaitWatch();
    cluster.heal();
  }

  private boolean hasStandby(PostgresServer primary) {
    return servers.values().stream().anyMatch(server -> server != primary && server.isReady());
  }

  private void restoreStandby() throws IOException, InterruptedException {
    awaitWatch();
    try {
      rejoin();
    } catch (SQLException failed) {
      throw new IllegalStateException("the standby cannot rejoin: " + failed.getMessage(), failed);
    }
  }

  private void awaitWatch() {
    await("the failover does not end", () -> orchestrator().phase() == Phase.WATCH);
  }

  private void awaitWrites() {
    long enough = writers.state().acknowledged() + WRITES;
    await("clients cannot write", () -> writers.state().acknowledged() >= enough);
  }

  /** Waits until an old primary has acknowledged a write after its successor did. */
  void awaitTwoPrimaries() {
    int expected = orchestrator().failovers().size() + 1;
    await("only one server takes writes", () -> writers.state().services().size() > expected);
  }

  private void await(String otherwise, BooleanSupplier condition) {
    try {
      cluster.runUntil(condition, PATIENCE);
    } catch (IllegalStateException late) {
      throw new IllegalStateException(
          "for " + PATIENCE.toMinutes() + " minutes " + otherwise, late);
    }
  }

  /** Restarts the old primary as the standby of the new one. */
  public void rejoin() throws IOException, InterruptedException, SQLException {
    PostgresServer primary = primary();
    for (PostgresServer server : servers.values()) {
      if (server != primary) {
        join(server, primary);
      }
    }
  }

  private void join(PostgresServer standby, PostgresServer primary)
      throws IOException, InterruptedException, SQLException {
    standby.follow(primary);
    primary.await(standby, mode);
  }

  /** Ends the clients, and compares what was acknowledged with the table. */
  public Report report() throws InterruptedException, SQLException {
    cluster.pause("observer"); // a false alarm would kill the server that is being read
    awaitWatch();
    List<Row> kept = writers.keptBy(primary());
    Writers.State seen = writers.state();
    long lost = seen.acknowledged() - kept.size();
    int failovers = orchestrator().failovers().size();
    List<String> violations = new ArrayList<>();
    if (mode == Mode.SYNC && lost > 0) {
      violations.add("R1 a standby had every acknowledged write, but " + lost + " are lost");
    }
    if (seen.services().size() > failovers + 1) {
      violations.add("O1 one server at a time takes writes, but in " + failovers
          + " failovers they were acknowledged by "
          + String.join(", ", seen.services().stream().map(Service::server).toList()));
    }
    List<Duration> outages = takeovers.stream().map(one -> one.outage(kept)).toList();
    return new Report(outages, seen.acknowledged(), lost, violations);
  }

  private Orchestrator.State orchestrator() {
    return cluster.state("orchestrator", Orchestrator.State.class);
  }

  private PostgresServer primary() {
    return servers.get(orchestrator().leader());
  }

  /** Ends all servers. */
  @Override
  public void close() {
    writers.end();
    cluster.close();
    servers.values().forEach(PostgresServer::close);
  }
}
