package dev.understudy.blueprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.control.EngineAccess;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A vault belongs to the cluster that made its newest link, which names it.
 *
 * <p>Processes have an id from their founding. A cluster of one process never starts again, so it keeps
 * its id in memory. It gets one with its first backup, since two simulations may be equal until then.
 */
final class VaultOwner {
  private final Cluster cluster;
  private final Optional<Link> newest;

  /** A link of another database is left to {@link Backups}, which refuses it. */
  VaultOwner(Cluster cluster, String system, BackupTarget vault, Clock clock) {
    this.cluster = cluster;
    this.newest = newestIn(Backups.of(vault, clock))
        .filter(link -> link.manifest().system().equals(system));
  }

  static AtomicReference<String> inOneProcess(Node node) {
    return EngineAccess.of(node).world().backupOwner();
  }

  private static Optional<Link> newestIn(Backups backups) {
    try {
      return backups.lastLink();
    } catch (RefusedBackupException damaged) {
      return backups.list().links().reversed().stream().findFirst();
    }
  }

  /** True if the newest link names another cluster than this one, or none. */
  boolean changes() {
    return newest.isPresent() && (id().isEmpty() || !id().equals(ownerOf(newest.get())));
  }

  /**
   * Refuses a cluster that does not own the vault.
   *
   * @param hasMade decides for a link that names no cluster
   */
  void check(Predicate<Link> hasMade) {
    if (changes() && !(ownerOf(newest.get()).isEmpty() && hasMade.test(newest.get()))) {
      throw new RefusedBackupException(
          "%s in this vault is a backup of another cluster. If this cluster replaces that one, as"
              + " after a recovery, call backups.takeOver(cluster) once; the other's backups are then"
              + " refused. If both go on, or this one was replaced, give it a vault of its own",
          newest.get().id());
    }
  }

  /** The id for a full backup at this record, which no other in the vault has. */
  String claim(long record, Instant date) {
    if (cluster.placement().isEmpty()) {
      String first =
          idOf(List.of(record, date, cluster.now(), cluster.members()).toString());
      inOneProcess(BackupReader.in(cluster)).compareAndSet("", first);
    }
    return id();
  }

  private String id() {
    return cluster
        .placement()
        .map(Placement::clusterId)
        .map(VaultOwner::idOf)
        .orElseGet(() -> inOneProcess(BackupReader.in(cluster)).get());
  }

  private static String ownerOf(Link link) {
    return link.manifest().owner();
  }

  private static String idOf(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }
}
