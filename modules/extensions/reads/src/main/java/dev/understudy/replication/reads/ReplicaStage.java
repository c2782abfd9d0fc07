package dev.understudy.replication.reads;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Function;

/**
 * Replicas for the {@link ReadsScenarios}. A module that has some provides them as a service of the
 * {@link java.util.ServiceLoader}, because it depends on this module and not the reverse.
 */
public interface ReplicaStage {
  /**
   * Starts athens, which leads, byzantium and cyrene.
   *
   * @param mayLose whether a failover may lose acknowledged writes
   * @return promotes another leader after a reaction time, and completes with its name
   */
  Function<Duration, Future<String>> start(Cluster cluster, boolean mayLose);
}
