package dev.understudy.systems;

import dev.understudy.checker.DrillClients;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.failover.Observer;
import dev.understudy.failover.Orchestrator;
import dev.understudy.failover.Orchestrator.Settings;
import dev.understudy.failover.Resolver;
import dev.understudy.failover.Router;
import dev.understudy.failover.drill.Detection;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A managed database with a writer and two standbys in three availability zones, as a Multi-AZ DB
 * cluster of Amazon RDS.
 *
 * <p>A write is acknowledged once one standby has it. The provider's control plane is no part of the
 * database: it checks the writer from each zone, stops its machine, promotes a standby, and changes the
 * DNS name that clients use. They notice once the answer in their cache is 5 s old.
 *
 * <p>The provider does not publish how it checks the health of a writer. Here it is the usual check:
 * every 5 s, with 2 s for the answer, and three failures in a row.
 */
public final class ManagedMultiAz implements RealSystem {
  private static final List<String> CHECKERS = List.of("zone-a", "zone-b", "zone-c");
  private static final Duration STOP = Duration.ofSeconds(5);
  private static final String DNS_CACHE =
      "networkaddress.cache.ttl"; // of a Java client, in seconds
  private static final Tuning DEFAULTS = Tuning.NONE.and(DNS_CACHE, "5");

  private final Tuning tuning;
  private final Duration dnsCache;
  private final int agreement;

  /** The checks from two of three zones have to fail. */
  public ManagedMultiAz() {
    this(2);
  }

  /** With another number of zones. */
  ManagedMultiAz(int agreement) {
    this(DEFAULTS, agreement);
  }

  private ManagedMultiAz(Tuning tuning, int agreement) {
    this.tuning = tuning;
    this.agreement = agreement;
    dnsCache = Duration.ofSeconds(tuning.number(DNS_CACHE, 0, 120));
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public ManagedMultiAz with(String setting, String value) {
    return new ManagedMultiAz(tuning.with(setting, value), agreement);
  }

  @Override
  public String version() {
    return "Amazon RDS Multi-AZ DB cluster";
  }

  @Override
  public String leftOut() {
    return "the time that the standbys need to apply their logs. Health checks and fencing are"
        + " assumed, because the provider does not publish them. The one setting is the"
        + " client's: a JVM keeps an address for 30 s unless told otherwise."
        + References.CLIENT + ".";
  }

  @Override
  public Profile profile() {
    List<String> helpers = new ArrayList<>(CHECKERS);
    helpers.addAll(List.of("control-plane", "dns", "resolver"));
    return new Profile("managed-multi-az", Mode.QUORUM, helpers, "fence");
  }

  @Override
  public boolean hasRouter() {
    return true;
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(() -> new LogReplica(Mode.QUORUM), "athens", "byzantium", "cyrene");
    cluster.attach(() -> new PowerSwitch(STOP, cluster::powerOff), "hypervisor");
    cluster.attach(
        () -> new Observer(Detection.CHECKS.interval(), Detection.CHECKS.detectors()),
        CHECKERS.toArray(String[]::new));
    cluster.attach(() -> new Resolver("dns", dnsCache), "resolver");
    cluster.attach(() -> new Router(), "dns");
    Settings settings =
        new Settings(CHECKERS, agreement, List.of("hypervisor"), 1, 0, "dns", Duration.ZERO);
    cluster.attach(() -> new Orchestrator(settings), "control-plane");
    clients.forEach(client -> cluster.join(client, new Client("resolver")));
    cluster.join(DrillClients.AUDITOR, new Client("resolver"));
  }
}
