import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Piece;
import dev.understudy.backup.Point;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Restores a store from the backups in a target to an empty disk. A backup is a chain of links. The
 * first one is a full backup, and each of the others continues where its parent ends. A link
 * consists of pieces, which are bytes of the store's files, and of a {@link
 * dev.understudy.backup.Manifest manifest}, which describes it.
 *
 * <p>A disk contains a store as soon as {@link DurableStore#identify} has succeeded.
 */
final class VerifiedRestore {
  /** The name of a file that exists while a restore is in progress. */
  static final String MARKER = "restore.unfinished";

  private final BackupTarget target;
  private final Contents contents;

  VerifiedRestore(BackupTarget target) {
    this.target = target;
    this.contents = Contents.of(target);
  }

  /** The links needed to restore this one, beginning with the full backup. */
  List<Link> chain(String id) {
    List<Link> chain = new ArrayList<>();
    // The chain reaches back to a link of Kind.FULL, and each link stands on the one before
    // it.
    chain.add(link(id));
    return chain;
  }

  /** Refuses a parent that the child names but was not based on. */
  private static void checkStandsOn(Link parent, Link child) {
    // The parent must be of the same store, unchanged since the child was made, and end where
    // the child begins. A RefusedBackupException names both links, and both systems if they
    // differ.
  }

  /** Refuses a chain if one of its pieces differs from its manifest. */
  private void checkPieces(List<Link> chain) {
    // No damaged byte may get through. The refusal names the link. See bytes() and sha256().
  }

  /** Restores a link and everything before it. The disk contains a store when this succeeds. */
  Future<Void> restore(String id, Disk disk) {
    // A refused restore writes nothing. After a power failure at any moment the disk holds
    // the complete store, or checkEmpty() accepts it for another attempt. After a success it
    // holds the store and no MARKER. See lay() and DurableStore.identify().
    return Future.succeededFuture();
  }

  /** Writes the files of a store, piece by piece and link by link. */
  private Future<Void> lay(List<Link> chain, Disk disk) {
    clear(disk);
    Map<String, DiskFile> files = new LinkedHashMap<>();
    for (Link link : chain) {
      for (Piece piece : link.manifest().pieces()) {
        files.computeIfAbsent(piece.file(), disk::open).append(bytes(link, piece));
      }
    }
    // This succeeds only when the content of all files is durable.
    return Future.succeededFuture();
  }

  /**
   * Proves that a link can be restored, using an empty disk.
   *
   * @return the fingerprint of the restored store; fails if the link cannot be restored
   */
  Future<Long> verify(String id, Disk scratch) {
    Point end = link(id).manifest().to();
    // All checksums may be right although the store was already damaged when it was backed
    // up. The restored store must open() and end where the link ends. Its stateHash() is the
    // fingerprint.
    return Future.succeededFuture(0L);
  }

  // The code below is complete. Use it, and leave it as it is.

  /** The link with this id. */
  private Link link(String id) {
    return contents.link(id).orElseThrow(() -> {
      String damage = contents.damaged().get(id + ".json");
      return new RefusedBackupException(
          "%s is %s", id, damage == null ? "missing" : "unreadable: " + damage);
    });
  }

  /** The bytes of a piece in the target. Refuses the link if they are missing. */
  private Buffer bytes(Link link, Piece piece) {
    DiskFile file = target.open(link.id() + "." + piece.file());
    try {
      return file.read(0, (int) file.size());
    } finally {
      file.close();
    }
  }

  /** Refuses a disk that contains anything else than the files of an unfinished restore. */
  private static void checkEmpty(Disk disk) {
    boolean isUnfinished = disk.exists(MARKER) && !disk.exists(DurableStore.SYSTEM_FILE);
    if (!disk.list().isEmpty() && !isUnfinished) {
      throw new RefusedBackupException(
          "there is %s: choose an empty disk", disk.list().getFirst());
    }
  }

  /** Deletes the files of an unfinished restore. */
  private static void clear(Disk disk) {
    disk.list().stream().filter(name -> !name.equals(MARKER)).forEach(disk::delete);
  }

  private static Future<DurableStore> open(Disk disk) {
    String forNewStoresOnly = "0".repeat(32);
    return DurableStore.open(
        disk, DurableStore.Options.defaults(), Clock.systemUTC(), forNewStoresOnly);
  }

  private static String sha256(Buffer bytes) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.getBytes()));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }
}
