package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.Extent;
import dev.understudy.storage.Hold;
import dev.understudy.storage.SnapshotFile;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes one backup, which is a <em>link</em> of a chain, while the store continues to work. A full
 * link contains the newest snapshot and the log after it, any other link the log since the end of
 * its parent. These bytes never change again, so they can be copied without stopping the store. The
 * manifest is written last. A program calls it through {@link Backups}.
 */
final class BackupWriter {
  private record Part(String file, long offset, long bytes) {}

  private final Hold hold; // keeps the store from deleting the files that are being copied
  private final Kind kind;
  private final Link parent; // null for a full link
  private final Point from;
  private final Point to;
  private final List<Part> parts = new ArrayList<>();

  /**
   * Decides what to copy.
   *
   * @param parent the link to build on; null for a full one
   * @throws RefusedBackupException if the store does not continue where that link ends
   */
  BackupWriter(Kind kind, Hold hold, Link parent) {
    this.hold = hold;
    this.kind = kind;
    this.to = new Point(hold.lsn(), hold.checksum(), hold.time());
    this.parent = parent;
    this.from = parent == null ? addSnapshot() : parent.manifest().to();
    if (to.lsn() < from.lsn()) {
      throw doesNotContinue("it ends with " + to);
    }
    addLog();
  }

  /** Adds the newest snapshot, if there is one, and returns where the log continues it. */
  private Point addSnapshot() {
    List<SnapshotFile> snapshots = hold.snapshots();
    if (snapshots.isEmpty()) {
      return Point.START;
    }
    SnapshotFile newest = snapshots.getLast();
    parts.add(new Part(newest.file(), 0, newest.bytes()));
    return new Point(newest.lsn(), newest.checksum(), Instant.ofEpochMilli(newest.epochMillis()));
  }

  /** Adds the log after {@link #from}, without the bytes that the parent already contains. */
  private void addLog() {
    Piece known = parent == null ? null : parent.manifest().lastLogPiece();
    for (Extent extent : hold.extents()) {
      if (extent.lastLsn() > from.lsn()) {
        long offset = known != null && known.file().equals(extent.file()) ? known.end() : 0;
        if (offset >= extent.bytes()) {
          throw doesNotContinue(extent.file() + " is shorter than it was");
        }
        parts.add(new Part(extent.file(), offset, extent.bytes() - offset));
      }
    }
  }

  /** True if the parent contains everything already. */
  boolean isEmpty() {
    return parent != null && to.isSame(from);
  }

  /**
   * Copies the parts, and then writes the manifest.
   *
   * @return the link, when it is durable. If this fails, the target contains no new link, but maybe
   *     files without a manifest
   */
  Future<Link> write(BackupTarget target, long number, Job job, Instant created, Ownership owner) {
    String id = FileNames.id(number, kind);
    Chunks chunks = new Chunks(job, parts.stream().mapToLong(Part::bytes).sum());
    LogCheck log = new LogCheck(from, owner, this::doesNotContinue);
    List<Piece> pieces = new ArrayList<>();
    return Steps.each(parts, part -> {
          DiskFile file = open(part);
          DiskFile copy = target.create(FileNames.piece(id, part.file()));
          return copy(part, file, copy, chunks, log).onSuccess(pieces::add);
        })
        .compose(copied -> {
          log.checkEnd(to);
          return owner.claim(number, created);
        })
        .compose(name -> {
          Manifest manifest = new Manifest(
              id,
              kind,
              hold.system(),
              parent == null ? null : parent.id(),
              parent == null ? null : parent.sha256(),
              from,
              to,
              created,
              pieces,
              name);
          Buffer text = manifest.write();
          return target
              .publish(FileNames.manifest(id), text)
              .map(new Link(manifest, Sha256.of(text)));
        });
  }

  private DiskFile open(Part part) {
    if (!hold.disk().exists(part.file())) {
      throw new IllegalStateException(part.file() + " was deleted while the store was held");
    }
    return hold.disk().open(part.file());
  }

  private static Future<Piece> copy(
      Part part, DiskFile file, DiskFile copy, Chunks chunks, LogCheck log) {
    Consumer<ByteBuffer> check = log.of(part.file(), part.offset());
    return chunks
        .read(file, part.offset(), part.bytes(), chunk -> {
          check.accept(chunk);
          copy.append(chunk);
        })
        .compose(
            sha256 -> copy.sync().map(new Piece(part.file(), part.offset(), part.bytes(), sha256)))
        .onComplete(_ -> {
          file.close();
          copy.close();
        });
  }

  private RefusedBackupException doesNotContinue(String why) {
    boolean isLogDeleted = to.lsn() > from.lsn()
        && hold.extents().stream().allMatch(extent -> extent.firstLsn() > from.lsn() + 1);
    return RefusedBackupException.doesNotContinue(parent, from, why, isLogDeleted);
  }
}
