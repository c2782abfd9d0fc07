package dev.understudy.storage;

import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.format.SnapshotNames;
import dev.understudy.storage.internal.snapshot.Snapshots;
import dev.understudy.storage.internal.store.StoreHold;
import dev.understudy.storage.internal.wal.JournalRules;
import dev.understudy.storage.internal.wal.JournalScan;
import dev.understudy.storage.internal.wal.SegmentBytes;
import dev.understudy.storage.internal.wal.SegmentEnd;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The relevant files of a store that is not open. Their content is never changed. */
final class ClosedStore {
  /** The largest sizes, so that everything that a store can write can be read. */
  private static final WriteAheadLog.Options ANY = new WriteAheadLog.Options(1, 512 << 20);

  private static final int TIME_OFFSET = Byte.BYTES;

  private final Disk disk;
  private final List<SnapshotFile> snapshots;
  private List<Extent> extents;
  private WriteAheadLog.Base last;
  private long lastMillis;

  private ClosedStore(Disk disk) {
    this.disk = disk;
    this.snapshots = Snapshots.glanceAt(disk, SnapshotNames.in(disk));
    long promised = Math.max(SnapshotNames.newestLsn(disk), new BackupMark(disk).lsn());
    WriteAheadLog.Base newest = snapshots.isEmpty()
        ? WriteAheadLog.Base.START
        : snapshots.get(snapshots.size() - 1).base();
    read(SegmentNames.in(disk), newest, promised);
  }

  static Hold hold(Disk disk) {
    JsonObject json = new StoreFile(disk, DurableStore.SYSTEM_FILE).read();
    if (json == null) {
      throw new CorruptStoreException(
          "there is no store: its file " + DurableStore.SYSTEM_FILE + " is missing", null);
    }
    String system = StoreOpening.system(json);
    ClosedStore store = new ClosedStore(disk);
    if (!store.snapshots.isEmpty()) {
      SnapshotFile newest = store.snapshots.get(store.snapshots.size() - 1);
      JournalReach.check(disk, newest, StoreOpening.beganWith(json));
    }
    Instant time = Instant.ofEpochMilli(store.lastMillis);
    Runnable release = () -> {}; // the store is not running, so it deletes nothing
    return new StoreHold(disk, system, store.last, time, store.snapshots, store.extents, release);
  }

  /**
   * Makes the journal durable as it is. The store's process may have ended before a sync or after a
   * failed one, so the segments with records after a mark are written again, as in {@link Recovery}.
   */
  static Future<Void> sync(Disk disk) {
    List<String> segments = SegmentNames.in(disk);
    int first = Math.max(0, firstUnconfirmed(disk, segments));
    Future<Void> synced = Future.succeededFuture();
    for (String name : segments.subList(first, segments.size())) {
      synced = synced.compose(done -> rewrite(disk.open(name)));
    }
    return synced.compose(done -> disk.syncDirectory());
  }

  private static Future<Void> rewrite(DiskFile file) {
    return Future.<Void>succeededFuture()
        .compose(now -> {
          file.rewrite(0);
          return file.sync();
        })
        .onComplete(done -> file.close());
  }

  /**
   * The index of a segment before which all records are known to have been durable; -1 if there is
   * none, as after a crash that kept the name of a new segment without that of the one before.
   */
  private static int firstUnconfirmed(Disk disk, List<String> segments) {
    for (int i = segments.size() - 1; i >= 0; i--) {
      RecordHeader first = firstHeader(disk, segments.get(i));
      if (first != null) {
        long lsn = Math.max(first.durable(), SnapshotNames.newestLsn(disk)) + 1;
        return lsn < SegmentNames.firstLsn(segments.get(0))
            ? -1
            : SegmentNames.holding(segments, lsn);
      }
    }
    return -1;
  }

  /**
   * Reads the end of the journal: all segments that a crash may have torn. For the earlier
   * segments only the first header is read, which determines the end of the previous one. Checking
   * their content is left to the reader of the copy.
   */
  private void read(List<String> segments, WriteAheadLog.Base newest, long promised) {
    for (int i = firstUnconfirmed(disk, segments); i >= 0 && extents == null; i--) {
      RecordHeader first = firstHeader(disk, segments.get(i));
      if (first != null) {
        readFrom(new WriteAheadLog.Base(first.lsn() - 1, first.previous()), newest, promised);
      }
    }
    if (extents == null) {
      lastMillis = snapshots.isEmpty() ? 0 : snapshots.get(snapshots.size() - 1).epochMillis();
      read(newest, promised);
    }
    addEarlier(segments);
  }

  /**
   * Also reads records that the snapshot covers, because a backup may need them; they may be
   * damaged.
   */
  private void readFrom(WriteAheadLog.Base base, WriteAheadLog.Base newest, long promised) {
    try {
      read(base, promised);
    } catch (CorruptJournalException damaged) {
      if (base.lsn() >= newest.lsn()) {
        throw damaged;
      }
    }
    if (extents != null && last.lsn() < newest.lsn()) {
      extents = null;
    }
  }

  /** Reads the journal after a base. If it has no records, there are no extents. */
  private void read(WriteAheadLog.Base base, long promised) {
    JournalScan scan =
        new JournalScan(disk, ANY, JournalRules.KEPT, base, promised, this::rememberTime);
    scan.run();
    try {
      Recovery.checkWhatIsPromised(scan, base, JournalRules.KEPT);
      extents = scan.lastLsn() == base.lsn() ? null : new ArrayList<>(scan.extents());
      last = new WriteAheadLog.Base(scan.lastLsn(), scan.lastChecksum());
    } finally {
      scan.close();
    }
  }

  /** Adds the segments before the first extent, as far as they are contiguous. */
  private void addEarlier(List<String> segments) {
    if (extents == null) {
      extents = new ArrayList<>();
      return;
    }
    String next = extents.get(0).file();
    for (int i = segments.indexOf(next) - 1; i >= 0; i--) {
      RecordHeader header = firstHeader(disk, next);
      String file = segments.get(i);
      if (header == null || SegmentEnd.isBefore(disk, file, header.lsn() - 1)) {
        return;
      }
      DiskFile segment = disk.open(file);
      extents.add(
          0,
          new Extent(
              file,
              SegmentNames.firstLsn(file),
              header.lsn() - 1,
              segment.size(),
              header.previous()));
      segment.close();
      next = file;
    }
  }

  private static RecordHeader firstHeader(Disk disk, String segment) {
    DiskFile file = disk.open(segment);
    try {
      SegmentBytes bytes = new SegmentBytes();
      bytes.load(file, Math.min(file.size(), RecordHeader.BYTES));
      RecordHeader first = bytes.header(0);
      return first == null || first.lsn() != SegmentNames.firstLsn(segment) ? null : first;
    } finally {
      file.close();
    }
  }

  private void rememberTime(long lsn, ByteBuffer payload) {
    if (payload.remaining() >= TIME_OFFSET + Long.BYTES) {
      lastMillis = payload.getLong(payload.position() + TIME_OFFSET);
    }
  }
}
