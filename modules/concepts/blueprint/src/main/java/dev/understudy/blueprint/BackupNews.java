package dev.understudy.blueprint;

import dev.understudy.blueprint.OwnState.MachineTypes;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.live.Notice;
import dev.understudy.replication.Entry;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Tells the live pictures of a cluster about its backups and restores. Their boxes count writes, and
 * so do these texts wherever each key is one write.
 */
final class BackupNews {
  private BackupNews() {}

  static void announceBackup(Cluster cluster, BackupContent content) {
    int keys = content.data().size();
    String text = "backup of "
        + content
            .types()
            .map(MachineTypes::simpleName)
            .orElse(amount(keys, content.writes() == keys));
    announce(cluster, Notice.Kind.BACKUP, text, text);
  }

  /** Says nothing if the design begins empty. */
  static void announceRestore(Cluster cluster, Design design) {
    long keys = requestsIn(design.restored().stream())
        .filter(it -> !it.command().isReadOnly())
        .map(it -> it.command().key())
        .distinct()
        .count();
    if (keys > 0) {
      String what = OwnStateStore.typesIn(design.restored())
          .map(MachineTypes::simpleName)
          .orElse(amount(keys, design.hasLeader()));
      announce(
          cluster, Notice.Kind.RESTORED, "restores " + what, "restored from a backup: " + what);
    }
  }

  private static Stream<Request> requestsIn(Stream<Entry> entries) {
    return entries.map(Entry::request).filter(Objects::nonNull);
  }

  private static String amount(long keys, boolean areWrites) {
    return keys + (areWrites ? " write" : " key") + (keys == 1 ? "" : "s");
  }

  private static void announce(Cluster cluster, Notice.Kind kind, String label, String text) {
    EngineAccess.of(cluster).announce(new Notice(cluster.now().toNanos(), kind, "", label, text));
  }
}
