package dev.understudy.backup;

import dev.understudy.backup.internal.OwnerFile;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Hold;
import dev.understudy.storage.RecordWalk;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The rule of B9: a target belongs to the store that made its newest link.
 *
 * <p>A restored copy has the id of its original, so each link also names an {@linkplain
 * Manifest#owner owner}. Two copies of one backup are equal in every byte. So a copy gets its name only
 * with its first link, whose number no other link of that target has.
 */
final class Ownership implements RecordWalk.Visitor {
  private static final String ORIGINAL = "";
  private static final String UNNAMED_COPY = "none";

  private final Hold hold;
  private final Link newest;
  private final boolean takesOver;
  private final Point known; // a commit that the store must have; null if there is none

  /** For a store that wants to add a link. The newest one is null if the target has none. */
  Ownership(Kind kind, Hold hold, Link newest, boolean takesOver) {
    this.hold = hold;
    this.newest = newest;
    this.takesOver = takesOver;
    boolean hasLog = newest != null && newest.manifest().lastLogPiece() != null;
    known = kind == Kind.FULL && hasLog && !takesOver ? newest.manifest().to() : null;
  }

  /** Marks the files on a disk as a copy, which owns no target yet. */
  static void markAsCopy(Disk disk) {
    OwnerFile.write(disk, UNNAMED_COPY);
  }

  /** Refuses the rows of a copy. Those of another system cannot be taken for the owner's. */
  static void checkDump(DurableStore store, BackupTarget target) {
    List<Link> links = Contents.of(target).links();
    if (!links.isEmpty() && links.getLast().manifest().system().equals(store.system())) {
      try (Hold hold = store.hold()) {
        new Ownership(Kind.LOG, hold, links.getLast(), false).check();
      }
    }
  }

  /** Throws a {@link RefusedBackupException} if the target belongs to another store. */
  void check() {
    if (newest == null) {
      return;
    }
    if (!newest.manifest().system().equals(hold.system())) {
      throw new RefusedBackupException(
          "%s in this target belongs to the system %s, and this store to %s: "
              + "give each store a target of its own",
          newest.id(), newest.manifest().system(), hold.system());
    }
    String own = OwnerFile.read(hold.disk());
    if (!takesOver && !own.equals(newest.manifest().owner())) {
      throw refusal(
          own.equals(UNNAMED_COPY)
              ? "this one is a restored copy"
              : "it has taken this target over");
    }
    if (known != null && hold.lsn() < known.lsn()) {
      throw forked();
    }
    hold.snapshots().forEach(snapshot -> checkRecord(snapshot.lsn(), snapshot.checksum()));
  }

  /** Sees each record that is copied. */
  @Override
  public void passed(long lsn, int checksum, long end, long epochMillis) {
    checkRecord(lsn, checksum);
  }

  /**
   * A copy of the folder, or one that release 2.0.0 has restored, has the name of its original. Only
   * its log tells it apart.
   */
  private void checkRecord(long lsn, int checksum) {
    if (known != null && lsn == known.lsn() && checksum != known.checksum()) {
      throw forked();
    }
  }

  /** The owner for the link with this number, when the store has it durably. */
  Future<String> claim(long number, Instant created) {
    String own = OwnerFile.read(hold.disk());
    if (own.equals(UNNAMED_COPY) || (own.equals(ORIGINAL) && takesOver)) {
      own = String.format(
          Locale.ROOT, "%06d-%x-%08x", number, created.toEpochMilli(), hold.checksum());
      OwnerFile.write(hold.disk(), own);
    }
    boolean isPublished = newest != null && own.equals(newest.manifest().owner());
    return own.equals(ORIGINAL) || isPublished
        ? Future.succeededFuture(own)
        : hold.disk().syncDirectory().map(own);
  }

  private RefusedBackupException forked() {
    return refusal("this one does not have its " + known);
  }

  private RefusedBackupException refusal(String evidence) {
    return new RefusedBackupException(
        "%s in this target is a backup of another copy of this store, and %s. If this store replaces"
            + " that one, call takeOver once, or ./lab backup create --take-over; the other's"
            + " backups are then refused. If both go on, give this one a target of its own",
        newest.id(), evidence);
  }
}
