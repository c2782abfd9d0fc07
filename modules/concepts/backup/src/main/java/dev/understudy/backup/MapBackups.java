package dev.understudy.backup;

import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.time.Clock;
import java.util.Optional;

/** Makes one backup of a map. No other snapshot may begin meanwhile. */
final class MapBackups {
  private final DurableStore store;
  private final KeptLog log;
  private final BackupTarget target;
  private final Backups backups;

  MapBackups(DurableStore store, KeptLog log, BackupTarget target, Clock clock) {
    if (target.list().contains(DurableStore.SYSTEM_FILE)) {
      throw new RefusedBackupException(
          "%s is the folder of a map: give the vault a folder of its own", target.where());
    }
    this.store = store;
    this.log = log;
    this.target = target;
    this.backups = Backups.of(target, clock);
  }

  /**
   * A full link begins at the snapshot. The incremental one follows that snapshot, so it has every write
   * before it. It also notices a copied folder, which a full link without log would not.
   */
  Future<Link> full() {
    return log.snapshot()
        .compose(_ -> parent().filter(this::hasLogSince).isPresent()
            ? continueChain()
            : Future.succeededFuture())
        .compose(_ -> backups.full(store));
  }

  Future<Link> incremental() {
    Optional<Link> parent = parent();
    if (parent.isPresent() && isOfThisMap(parent.get()) && !hasLogSince(parent.get())) {
      throw new RefusedBackupException(
          "the map has dropped the log that follows %s in %s: make a full backup. To avoid this,"
              + " back up more often, or open the map with a greater keptLogBytes",
          parent.get().id(), target.where());
    }
    return continueChain();
  }

  Future<Link> takeOver() {
    return log.snapshot().compose(_ -> backups.takeOver(store));
  }

  private Future<Link> continueChain() {
    return backups.incremental(store).recover(cause -> Future.failedFuture(advised(cause)));
  }

  /** The log is there and does not fit, so the usual advice, a full backup, could hide a fork. */
  private static Throwable advised(Throwable cause) {
    if (cause instanceof RefusedBackupException refused && refused.gap().isPresent()) {
      return new RefusedBackupException(
          "%s. This folder is a copy, or its log is damaged. If the vault should go on with this map,"
              + " call takeOver once; otherwise give it a vault of its own",
          refused.gap().get());
    }
    return cause;
  }

  /** The link that an incremental one would build on; empty if it is missing or damaged. */
  private Optional<Link> parent() {
    try {
      Optional<Link> parent = Optional.ofNullable(FileNames.newest(target.list(), false))
          .map(id -> Contents.read(target, id));
      parent.ifPresent(link -> Contents.checkPieces(target, link));
      return parent;
    } catch (RefusedBackupException damaged) {
      return Optional.empty();
    }
  }

  private boolean isOfThisMap(Link link) {
    return link.manifest().system().equals(store.system());
  }

  private boolean hasLogSince(Link link) {
    return log.reachesBackTo(link.manifest().to());
  }
}
