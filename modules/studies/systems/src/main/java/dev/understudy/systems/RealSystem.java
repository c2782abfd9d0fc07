package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A real system in miniature, built from classes of the lessons, with the default settings of that
 * system. {@link Measurement} measures failures of its primary.
 */
public interface RealSystem extends FailoverDrill.Protocol {
  /** All systems. */
  static List<RealSystem> all() {
    return List.of(
        new StuffedAnimals(),
        new RedisSentinel(),
        new MysqlSemiSync(),
        new PostgresPatroni(Mode.ASYNC),
        new PostgresPatroni(Mode.QUORUM),
        new ManagedMultiAz(),
        new KafkaController(),
        new Cassandra());
  }

  /**
   * What a measurement needs to know about a system.
   *
   * @param name its name on the command line
   * @param mode the promise to its clients: with {@link Mode#ASYNC} a failover may lose the writes
   *     that the next primary does not have yet, with {@link Mode#QUORUM} it loses none
   * @param helpers the nodes that replace the primary, which is cut off from them in a partition
   * @param detected the role in the trace with which one of them begins to replace the primary
   */
  record Profile(String name, Mode mode, List<String> helpers, String detected) {}

  /** The profile of this system. */
  Profile profile();

  /** The product and version whose documentation the miniature follows. */
  default String version() {
    return "no real product";
  }

  /** What the miniature leaves out, as far as it matters for the figures; "" if nothing is known. */
  default String leftOut() {
    return "";
  }

  /** The settings that can be changed, under their real names, with their present values. */
  default Map<String, String> settings() {
    return Collections.emptyMap();
  }

  /**
   * Returns a copy with another value for a setting, as in {@code with("acks", "1")}.
   *
   * @throws IllegalArgumentException if the setting or the value is unknown; the message lists the
   *     valid ones
   */
  default RealSystem with(String setting, String value) {
    throw new IllegalArgumentException(profile().name() + " has no settings: leave out " + setting);
  }

  /**
   * If an agent on the primary's machine has to stop the primary in time: the same system with an
   * agent that hangs instead.
   */
  default Optional<RealSystem> withHangingAgent() {
    return Optional.empty();
  }

  @Override
  default Mode mode() {
    return profile().mode();
  }

  @Override
  default List<String> bystanders() {
    return profile().helpers();
  }

  @Override
  default List<Phase> phases() {
    return List.of(
        new Phase("detect", profile().detected()),
        new Phase("replace", "leader"),
        new Phase("reconnect", ""));
  }

  /** The leader of the latest epoch; "" while it has none. */
  @Override
  default String leader(Cluster cluster) {
    return cluster.members().stream()
        .filter(cluster::isRunning)
        .map(member -> cluster.state(member, LogReplica.State.class).epoch())
        .max(Comparator.comparingLong(LogReplica.Epoch::number)
            .thenComparing(LogReplica.Epoch::leader))
        .map(LogReplica.Epoch::leader)
        .orElse("");
  }

  @Override
  default boolean isReplaced(Cluster cluster, String failed) {
    String leader = leader(cluster);
    return !leader.isEmpty() && !leader.equals(failed);
  }

  @Override
  default Duration thinking() {
    return Duration.ofMillis(50);
  }

  @Override
  default Duration aftermath() {
    return Duration.ofSeconds(5);
  }

  @Override
  default Duration limit() {
    return Duration.ofMinutes(3);
  }
}
