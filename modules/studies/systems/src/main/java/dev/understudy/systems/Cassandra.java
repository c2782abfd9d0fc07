package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Cassandra on three nodes.
 *
 * <p>There is no primary, so nothing is replaced: a client that gets no answer asks another node. The
 * {@code consistency} level says how many replicas a read or a write waits for. With the default, ONE,
 * a write may be on one disk only, and a read may miss it. With QUORUM neither happens.
 */
public final class Cassandra implements RealSystem {
  private static final String CONSISTENCY = "consistency";
  private static final String REPLICATION = "replication_factor";
  private static final Duration REPAIR = Duration.ofMillis(200);

  private final Tuning tuning;
  private final Rules rules;

  /** With three replicas and the default consistency level. */
  public Cassandra() {
    this(Tuning.NONE.and(CONSISTENCY, "ONE").and(REPLICATION, "3"));
  }

  private Cassandra(Tuning tuning) {
    this.tuning = tuning;
    int replicas = (int) tuning.number(REPLICATION, 1, 3);
    int awaited =
        switch (tuning.word(CONSISTENCY, "ONE", "LOCAL_ONE", "QUORUM", "LOCAL_QUORUM", "ALL")) {
          case "ONE", "LOCAL_ONE" -> 1;
          case "ALL" -> replicas;
          default -> replicas / 2 + 1;
        };
    rules = Rules.of(replicas, awaited, awaited).compareEvery(REPAIR);
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public Cassandra with(String setting, String value) {
    return new Cassandra(tuning.with(setting, value));
  }

  @Override
  public String version() {
    return "Cassandra 5.0";
  }

  @Override
  public String leftOut() {
    return "the failure detector, timestamps from clocks, the periodic flush of the commit log,"
        + " and lightweight transactions. Frequent repair stands for hinted handoff. Stale reads"
        + " are not counted." + References.CLIENT
        + ": basic.request.timeout of the Java driver is 2 s.";
  }

  @Override
  public Profile profile() {
    return new Profile(
        "cassandra", rules.readsSeeWrites() ? Mode.QUORUM : Mode.ASYNC, List.of(), "");
  }

  @Override
  public List<Phase> phases() {
    return List.of(new Phase("reconnect", ""));
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(() -> new Keeper(rules), "athens", "byzantium", "cyrene");
  }

  /** There is no old primary to watch. */
  @Override
  public Duration aftermath() {
    return Duration.ZERO;
  }

  /** The node that clients ask first. */
  @Override
  public String leader(Cluster cluster) {
    return cluster.members().get(0);
  }

  @Override
  public boolean isReplaced(Cluster cluster, String failed) {
    return true;
  }
}
