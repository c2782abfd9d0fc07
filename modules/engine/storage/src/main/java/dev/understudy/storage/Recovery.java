package dev.understudy.storage;

import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.wal.DurableExtents;
import dev.understudy.storage.internal.wal.JournalRules;
import dev.understudy.storage.internal.wal.JournalScan;
import dev.understudy.storage.internal.wal.SegmentBytes;
import dev.understudy.storage.internal.wal.SegmentEnd;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Opens a journal after a stop of any kind. First everything is read and checked; only then is
 * anything changed. A crash can interrupt the repair at any point: the next recovery finds damage
 * after the same last record, cuts it for the same reason, and continues.
 */
final class Recovery {
  private final Disk disk;
  private final WriteAheadLog.Options options;
  private final JournalRules rules;
  private final WriteAheadLog.Base base;
  private final JournalScan scan;

  Recovery(
      Disk disk,
      WriteAheadLog.Options options,
      JournalRules rules,
      WriteAheadLog.Base base,
      long promised,
      WriteAheadLog.Reader reader) {
    this.disk = disk;
    this.options = options;
    this.rules = rules;
    this.base = base;
    this.scan = new JournalScan(disk, options, rules, base, promised, reader);
  }

  Future<WriteAheadLog.Opened> run() {
    scan.run();
    try {
      checkWhatIsPromised(scan, base, rules);
    } catch (CorruptJournalException refusal) {
      scan.close();
      throw refusal;
    }
    JournalScan.Damage damage = scan.damage();
    if (damage == null) {
      return recovered(scan.segments(), report(0, "", 0, ""));
    }
    String file = scan.segments().get(damage.segment()).file().name();
    boolean isWholeFile = damage.kind() != JournalScan.Kind.WRONG_BYTES;
    int kept = isWholeFile ? damage.segment() : damage.segment() + 1;
    long bytesCut = cut(damage, kept);
    return recovered(
        scan.segments().subList(0, kept), report(bytesCut, file, damage.offset(), damage.found()));
  }

  /** Reads and checks like {@link #run}, and repairs nothing. */
  RecoveryReport inspect() {
    scan.run();
    scan.close();
    checkWhatIsPromised(scan, base, rules);
    JournalScan.Damage torn = scan.damage();
    return torn == null || scan.endsInReserve()
        ? report(0, "", 0, "")
        : report(0, scan.segments().get(torn.segment()).file().name(), torn.offset(), torn.found());
  }

  /** Like {@link #inspect}, but reports what that refuses, and a last record that is whole but wrong. */
  RecoveryReport salvage(WriteAheadLog.Reader behindDamage) {
    RecoveryReport end;
    try {
      end = inspect();
      if (end.isClean() || load(end.file(), Long.MAX_VALUE).isCutShort((int) end.offset())) {
        return report(0, end.file(), end.offset(), "");
      }
    } catch (CorruptJournalException refusal) {
      String found = scan.damage() == null ? "it is missing" : scan.damage().found();
      end = report(0, refusal.file(), refusal.offset(), found);
    }
    for (JournalScan.Segment segment : scan.segments()) {
      load(segment.file().name(), Long.MAX_VALUE).readIntact(scan.lastLsn(), behindDamage);
    }
    return end;
  }

  /** Refuses a journal in which acknowledged records are damaged or missing. */
  static void checkWhatIsPromised(JournalScan scan, WriteAheadLog.Base base, JournalRules rules) {
    JournalScan.Damage damage = scan.damage();
    long lsn = scan.lastLsn() + 1;
    boolean mayCut = rules.mayCut(lsn, scan.highestMark());
    if (damage == null) {
      if (scan.segments().isEmpty() && !mayCut) {
        throw CorruptJournalException.promised(
            SegmentNames.of(lsn),
            0,
            "no file of the journal is there",
            lsn,
            scan.witness(),
            scan.highestMark());
      }
      return;
    }
    String file = scan.segments().get(damage.segment()).file().name();
    if (damage.kind() == JournalScan.Kind.NOT_BEHIND_BASE) {
      throw CorruptJournalException.notBehindBase(
          file, damage.offset(), damage.found(), base.lsn());
    }
    if (!mayCut) {
      throw CorruptJournalException.promised(
          file, damage.offset(), damage.found(), lsn, scan.witness(), scan.highestMark());
    }
  }

  private RecoveryReport report(long bytesCut, String file, long offset, String reason) {
    long records = scan.lastLsn() - base.lsn();
    return new RecoveryReport(base.lsn(), records, bytesCut, file, offset, reason, scan.unneeded());
  }

  private long cut(JournalScan.Damage damage, int kept) {
    long bytesCut = 0;
    for (JournalScan.Segment segment :
        scan.segments().subList(kept, scan.segments().size())) {
      bytesCut += segment.file().size();
      segment.file().close();
      disk.delete(segment.file().name());
    }
    if (damage.segment() < kept) {
      DiskFile torn = scan.segments().get(damage.segment()).file();
      bytesCut += torn.size() - damage.offset();
      torn.truncate(damage.offset());
    }
    return bytesCut;
  }

  /**
   * Returns the journal only when the recovered records and the repair are durable. They may have
   * been only in the page cache, and the caller will act on every record.
   */
  private Future<WriteAheadLog.Opened> recovered(
      List<JournalScan.Segment> segments, RecoveryReport report) {
    Future<Void> durable = Future.<Void>succeededFuture().map(now -> {
      rewriteUnconfirmed(segments);
      return null;
    });
    for (JournalScan.Segment segment : segments) {
      durable = durable.compose(done -> rules.syncRecovered(segment.file()));
    }
    return durable
        .compose(done -> rules.syncDirectory(disk))
        .onFailure(cause -> scan.close())
        .map(done -> new WriteAheadLog.Opened(log(segments), report));
  }

  /**
   * A sync alone skips the bytes of one that failed before the restart (Rebello et al.). They are
   * overwritten, not cut and appended, because records after the last mark may be acknowledged.
   */
  private void rewriteUnconfirmed(List<JournalScan.Segment> segments) {
    for (int i = 0; i < segments.size(); i++) {
      segments.get(i).file().rewrite(scan.unconfirmedFrom(i));
    }
  }

  private WriteAheadLog log(List<JournalScan.Segment> segments) {
    int open = scan.endsBehindBase() ? 0 : Math.min(1, segments.size());
    List<JournalScan.Segment> closed = segments.subList(0, segments.size() - open);
    closed.forEach(segment -> segment.file().close());
    WriteAheadLog.Base end = new WriteAheadLog.Base(scan.lastLsn(), scan.lastChecksum());
    DurableExtents extents = new DurableExtents(end, scan.lastMark(), extents());
    return open == 0
        ? new WriteAheadLog(disk, options, rules, extents, null)
        : new WriteAheadLog(
            disk, options, rules, extents, segments.get(closed.size()).file());
  }

  /**
   * The segments that were read, preceded by those that were not, as far as they are contiguous.
   */
  private List<Extent> extents() {
    if (scan.endsBehindBase()) {
      return List.of();
    }
    ArrayDeque<Extent> extents = new ArrayDeque<>(scan.extents());
    long nextLsn = scan.segments().isEmpty() ? 0 : scan.segments().get(0).firstLsn();
    for (int i = scan.behindBase().size() - 1; i >= 0; i--) {
      String name = scan.behindBase().get(i);
      Integer checksum =
          nextLsn == base.lsn() + 1 ? Integer.valueOf(base.checksum()) : previousTo(nextLsn);
      if (checksum == null || SegmentEnd.isBefore(disk, name, nextLsn - 1)) {
        break;
      }
      long firstLsn = SegmentNames.firstLsn(name);
      extents.addFirst(new Extent(name, firstLsn, nextLsn - 1, sizeOf(name), checksum));
      nextLsn = firstLsn;
    }
    return List.copyOf(extents);
  }

  /**
   * The checksum that the first record of a segment expects of its predecessor, or null if it is
   * unreadable.
   */
  private Integer previousTo(long firstLsn) {
    RecordHeader header = load(SegmentNames.of(firstLsn), RecordHeader.BYTES).header(0);
    return header == null || header.lsn() != firstLsn ? null : header.previous();
  }

  private SegmentBytes load(String name, long maxBytes) {
    DiskFile file = disk.open(name);
    try {
      SegmentBytes bytes = new SegmentBytes();
      bytes.load(file, Math.min(maxBytes, file.size()));
      return bytes;
    } finally {
      file.close();
    }
  }

  private long sizeOf(String name) {
    DiskFile file = disk.open(name);
    long size = file.size();
    file.close();
    return size;
  }
}
