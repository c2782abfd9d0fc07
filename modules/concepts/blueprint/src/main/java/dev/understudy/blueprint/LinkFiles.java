package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Piece;
import dev.understudy.backup.Point;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.internal.OwnerFile;
import dev.understudy.blueprint.internal.ScratchDisk;
import dev.understudy.launch.internal.Hashes;
import dev.understudy.sim.internal.Blocking;
import dev.understudy.storage.Commit;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.DurableStore.Options;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.Extent;
import dev.understudy.storage.Hold;
import dev.understudy.storage.RecordWalk;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.WriteAheadLog.Base;
import dev.understudy.storage.internal.format.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The files of one link, in memory. The module {@code backup} copies the files of a store, and these
 * are the ones that a store would have added since the link before.
 */
record LinkFiles(
    Disk disk, String system, Point end, List<SnapshotFile> snapshots, List<Extent> extents)
    implements Hold {
  private static final WriteAheadLog.Options SIZES = Options.defaults().log();
  private static final WriteAheadLog.Options NEW_SEGMENT =
      new WriteAheadLog.Options(1, SIZES.maxRecordBytes());

  /** A snapshot at this record, dated by the clock. */
  static LinkFiles of(String system, long lsn, Clock clock, BackupContent content) {
    Disk disk = new ScratchDisk();
    ExactlyOnceStore data = ExactlyOnceStore.of(content.data(), content.notes());
    DurableStore store = Blocking.await(
        () -> DurableStore.begin(disk, Options.defaults(), clock, system, lsn, data));
    store.close();
    Point end = new Point(lsn, 0, store.lastTime());
    return new LinkFiles(disk, system, end, store.snapshotFiles(), List.of());
  }

  /** No files yet, after the end of this link. */
  static LinkFiles after(Link link, String system) {
    return new LinkFiles(new ScratchDisk(), system, link.manifest().to(), List.of(), List.of());
  }

  /** Adds the journal. Its last commit gets a segment of its own, which can be read alone. */
  LinkFiles with(List<Commit> commits, Commit last) {
    append(SIZES, commits);
    WriteAheadLog log = append(NEW_SEGMENT, List.of(last));
    Point to = new Point(log.lastLsn(), log.checksum(), Instant.ofEpochMilli(last.epochMillis()));
    return new LinkFiles(disk, system, to, snapshots, log.extents());
  }

  /** Names the cluster that these files are from. */
  LinkFiles madeBy(String owner) {
    OwnerFile.write(disk, owner);
    return this;
  }

  /** Writes these files as the next link, and waits until that is durable. */
  Link addTo(Backups backups, Kind kind) {
    return Blocking.await(() -> backups.create(kind, () -> this));
  }

  /** Likewise, as the full link with which the vault passes to their cluster. */
  Link takeOver(Backups backups) {
    return Blocking.await(() -> backups.takeOver(() -> this));
  }

  private WriteAheadLog append(WriteAheadLog.Options sizes, List<Commit> commits) {
    Base base = new Base(end.lsn(), end.checksum());
    WriteAheadLog log = Blocking.await(
            () -> WriteAheadLog.open(disk, sizes, base, (lsn, known) -> {}))
        .log();
    commits.forEach(commit -> log.append(commit.encode()));
    Blocking.await(log::flush);
    log.close();
    return log;
  }

  /**
   * Reads the commits in one piece of a link's journal.
   *
   * @throws RefusedBackupException if it is missing or damaged
   */
  static List<Commit> commitsIn(BackupTarget vault, Link link, Piece piece) {
    DiskFile file = vault.open(link.id() + "." + piece.file());
    byte[] bytes;
    try {
      bytes = file.read(0, (int) Math.min(file.size(), piece.bytes())).getBytes();
    } finally {
      file.close();
    }
    if (!HexFormat.of().formatHex(Hashes.sha256().digest(bytes)).equals(piece.sha256())) {
      throw new RefusedBackupException(
          "%s is damaged: %s does not have the hash in its manifest", link.id(), piece.file());
    }
    List<Integer> ends = new ArrayList<>();
    RecordWalk walk = RecordWalk.fromAnywhere((lsn, checksum, end, millis) -> ends.add((int) end));
    walk.enter(piece.file(), 0);
    walk.pass(ByteBuffer.wrap(bytes));
    List<Commit> commits = new ArrayList<>();
    int start = 0;
    for (int end : ends) {
      int payload = start + RecordHeader.BYTES;
      commits.add(Commit.decode(ByteBuffer.wrap(bytes, payload, end - payload).slice()));
      start = end;
    }
    return commits;
  }

  @Override
  public long lsn() {
    return end.lsn();
  }

  @Override
  public int checksum() {
    return end.checksum();
  }

  @Override
  public Instant time() {
    return end.time();
  }

  @Override
  public void close() {}
}
