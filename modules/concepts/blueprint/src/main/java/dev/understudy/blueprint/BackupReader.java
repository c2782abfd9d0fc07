package dev.understudy.blueprint;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.control.EngineAccess;
import java.time.Clock;

/** The node that reads a cluster for its backups. It has the cluster's clock. */
final class BackupReader {
  private BackupReader() {}

  static Clock clockIn(Cluster cluster) {
    return EngineAccess.of(in(cluster)).machine().wallClock();
  }

  static Node in(Cluster cluster) {
    return BackupJob.in(cluster, MemberReading.nameIn(cluster))
        .map(Node.class::cast)
        .orElseGet(() -> MemberReading.clientIn(cluster));
  }
}
