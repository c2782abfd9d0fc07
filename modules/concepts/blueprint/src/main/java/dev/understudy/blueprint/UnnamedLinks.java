package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.BlueprintBackups.Origin;
import dev.understudy.cluster.Cluster;
import java.util.Optional;

/**
 * The links of releases up to 2.0.0 name no {@linkplain VaultOwner owner}. This tells from their
 * content whether a cluster has made one. Without a position in a log, that can only be one of
 * processes, since no other outlives an upgrade.
 */
record UnnamedLinks(Cluster cluster, BackupTarget vault) {

  /** With a leader, its log continues the link. Release 1.6.0 recorded neither a position nor a lineage. */
  boolean isOf(MemberReading member, Link link) {
    if (!LinkEnd.isMissingIn(link)) {
      return member.writes().isPresent();
    }
    return cluster.placement().isPresent()
        && originOf(link).isEmpty()
        && !cluster
            .read(ElectedReplica.class, it -> it.backup.own().isBackup())
            .containsValue(true);
  }

  /** Without a leader, it has all writes of the link under the same names, and not from a restore of it. */
  boolean isOf(BackupContent merged, Link link) {
    if (cluster.placement().isEmpty() || !LinkEnd.isMissingIn(link)) {
      return false;
    }
    Origin own = BackupJob.originIn(merged.notes()).orElseThrow();
    return originOf(link).filter(theirs -> covers(own, theirs)).isPresent()
        && !cluster
            .read(ActiveReplica.class, it -> ActiveGuard.lineageIn(it.writes()).isFrom(link))
            .containsValue(true);
  }

  private static boolean covers(Origin own, Origin theirs) {
    return theirs.writes().entrySet().stream()
        .allMatch(replica -> own.writes().getOrDefault(replica.getKey(), 0L) >= replica.getValue());
  }

  private Optional<Origin> originOf(Link link) {
    return BackupJob.originIn(
        RestoredLog.read(Restore.from(vault).toLink(link.id())).content().notes());
  }
}
