package dev.understudy.replication;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.reads.ReplicaStage;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Function;

/** The replicas on which the scenarios of the package {@code reads} are played. */
public final class ReadsStage implements ReplicaStage {
  @Override
  public Function<Duration, Future<String>> start(Cluster cluster, boolean mayLose) {
    Mode mode = mayLose ? Mode.ASYNC : Mode.QUORUM;
    cluster.start(() -> new Replica(mode), "athens", "byzantium", "cyrene");
    return cluster.join("operator", new Operator())::promoteAfter;
  }
}
