package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Router;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * MySQL with semi-synchronous replication switched on, and the failover manager MHA.
 *
 * <p>A write waits for one replica, but only for {@code rpl_semi_sync_source_timeout} milliseconds.
 * Then the primary falls back to asynchronous replication until a replica has caught up.
 *
 * <p>MHA pings the primary every 3 s. After 12 s without an answer it promotes the replica that has
 * received most. It switches the old primary off first only if {@code shutdown_script} is set.
 */
public final class MysqlSemiSync implements RealSystem {
  private static final String TIMEOUT = "rpl_semi_sync_source_timeout";
  private static final String REPLICAS = "rpl_semi_sync_source_wait_for_replica_count";
  private static final String SHUTDOWN = "shutdown_script"; // any name; nothing is run

  private static final Duration PING = Duration.ofSeconds(3);
  private static final Duration POWER_OFF = Duration.ofSeconds(8); // MHA expects 7 to 10 s
  private static final Duration BETWEEN_FAILOVERS = Duration.ofHours(8);
  private static final long ANY_LAG = Long.MAX_VALUE - 1; // but both replicas have to answer

  private final Tuning tuning;
  private final Duration timeout;
  private final long replicas;
  private final List<String> fences;

  /** With the default settings. */
  public MysqlSemiSync() {
    this(Tuning.NONE.and(TIMEOUT, "10000").and(REPLICAS, "1").and(SHUTDOWN, ""));
  }

  private MysqlSemiSync(Tuning tuning) {
    this.tuning = tuning;
    timeout = Duration.ofMillis(tuning.number(TIMEOUT, 0, Long.MAX_VALUE));
    replicas = tuning.number(REPLICAS, 1, 2);
    fences = tuning.values().get(SHUTDOWN).isEmpty() ? List.of() : List.of("power");
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public MysqlSemiSync with(String setting, String value) {
    return new MysqlSemiSync(tuning.with(setting, value));
  }

  @Override
  public String version() {
    return "MySQL 8.0 with MHA 0.58";
  }

  @Override
  public String leftOut() {
    return "the time to apply relay logs, saving the old primary's binary log, and a virtual IP"
        + " address: clients try each server. A longer timeout only delays the fallback to"
        + " asynchronous replication, so a longer partition still loses writes."
        + References.CLIENT + ".";
  }

  @Override
  public Profile profile() {
    Mode promise = timeout.compareTo(limit()) > 0 ? Mode.QUORUM : Mode.ASYNC;
    return new Profile("mysql-semi-sync", promise, List.of("monitor", "manager"), "fence");
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(Server::new, "athens", "byzantium", "cyrene");
    cluster.attach(() -> new PowerSwitch(POWER_OFF, cluster::powerOff), "power");
    cluster.attach(
        () -> new Observer(PING, () -> FixedTimeout.afterMissedChecks(PING, PING, 3)), "monitor");
    cluster.attach(() -> new Router(), "catalogue");
    Settings settings = new Settings(
        List.of("monitor"), 1, fences, fences.size(), ANY_LAG, "catalogue", BETWEEN_FAILOVERS);
    cluster.attach(() -> new Orchestrator(settings), "manager");
  }

  /** A MySQL server. */
  private final class Server extends LogReplica {
    // Volatile, on the primary: the entry for which it waits, and since when.
    private long awaited;
    private Duration since = Duration.ZERO;

    Server() {
      super(Mode.SEMI_SYNC);
    }

    /** The model leaves out what MySQL does about a lost disk, and shows the harm. */
    @Override
    protected boolean noticesLostDisk() {
      return false;
    }

    @Override
    protected void beginsToLead() {
      awaited = 0;
    }

    @Override
    protected long replicatedIndex(long own, SortedMap<String, Long> followers) {
      long received =
          replicas == 1 ? Collections.max(followers.values()) : Collections.min(followers.values());
      if (received >= awaited) {
        awaited = own;
        since = now();
      }
      boolean hasFallenBack = now().minus(since).compareTo(timeout) >= 0;
      return hasFallenBack ? own : received;
    }
  }
}
