package dev.understudy.blueprint;

import dev.understudy.backup.Link;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.control.EngineAccess;
import java.time.Clock;

/**
 * The node that reads a cluster for its backups. It has the cluster's clock, and its context remembers
 * the links that were made from that cluster.
 */
final class BackupReader {
  private BackupReader() {}

  static Clock clockIn(Cluster cluster) {
    return EngineAccess.of(in(cluster)).machine().wallClock();
  }

  static void remember(Cluster cluster, Link link) {
    EngineAccess.of(in(cluster)).context().put(link, true);
  }

  /** The sessions in any other link are those of other clients, even if they have the same names. */
  static boolean remembers(Cluster cluster, Link link) {
    return EngineAccess.of(in(cluster)).context().get(link) != null;
  }

  private static Node in(Cluster cluster) {
    return BackupJob.in(cluster, MemberReading.nameIn(cluster))
        .map(Node.class::cast)
        .orElseGet(() -> MemberReading.clientIn(cluster));
  }
}
