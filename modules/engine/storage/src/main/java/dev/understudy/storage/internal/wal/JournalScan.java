package dev.understudy.storage.internal.wal;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.Extent;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.format.SnapshotNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a journal from its base to its end without changing it: the records up to the first damage,
 * and the highest durable mark that is readable anywhere. It keeps one segment in memory at a time.
 */
public final class JournalScan {
  /** What proves that records were durable. An operator may overrule only a backup. */
  public enum Witness {
    LATER_RECORD("a later record"),
    SNAPSHOT("a snapshot"),
    BACKUP("a backup");

    private final String words;

    Witness(String words) {
      this.words = words;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  /** An open segment file. */
  public record Segment(long firstLsn, DiskFile file) {}

  /** The kinds of damage. */
  public enum Kind {
    /** The bytes are not the next record. */
    WRONG_BYTES,
    /** A file begins with a later record than the next one. */
    MISSING_FILE,
    /** The journal does not continue its base. */
    NOT_BEHIND_BASE
  }

  /** The first damage in the journal. */
  public record Damage(Kind kind, int segment, int offset, String found) {}

  /** Where a record begins. */
  private record Place(long lsn, int segment, int offset) {}

  private final Disk disk;
  private final WriteAheadLog.Options options;
  private final JournalRules rules;
  private final WriteAheadLog.Base base;
  private final long promised;
  private final WriteAheadLog.Reader reader;
  private final SegmentBytes bytes = new SegmentBytes();
  private final List<String> behindBase = new ArrayList<>();
  private final List<Segment> segments = new ArrayList<>();
  private final List<Extent> extents = new ArrayList<>();
  private final ArrayDeque<Place> unconfirmed = new ArrayDeque<>(); // the records after lastMark
  private long lastLsn;
  private int lastChecksum;
  private long lastMark;
  private long highestMark;
  private Damage damage;
  private boolean endsBehindBase;
  private boolean endsInReserve;
  private String unneeded = "";

  public JournalScan(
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
    this.reader = reader;
    this.lastLsn = base.lsn();
    this.lastChecksum = base.checksum();
    this.promised = promised;
    this.highestMark = promised;
  }

  /** Reads everything. Files stay open only if this method returns normally. */
  public void run() {
    List<String> names = SegmentNames.in(disk);
    int first = SegmentNames.holding(names, base.lsn() + 1);
    behindBase.addAll(names.subList(0, first));
    for (String name : names.subList(first, names.size())) {
      segments.add(new Segment(SegmentNames.firstLsn(name), disk.open(name)));
    }
    try {
      for (int i = 0; i < segments.size(); i++) {
        scan(i);
      }
      checkEnd();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public void close() {
    segments.forEach(segment -> segment.file().close());
  }

  /** The segments that were not read, because the base covers all their records. */
  public List<String> behindBase() {
    return behindBase;
  }

  /** The segments that were read. */
  public List<Segment> segments() {
    return segments;
  }

  /** The intact part after the base up to the first damage, one extent per segment. */
  public List<Extent> extents() {
    return extents;
  }

  public long lastLsn() {
    return lastLsn;
  }

  public int lastChecksum() {
    return lastChecksum;
  }

  /** The durable mark of the last record, or 0 if none was read. */
  public long lastMark() {
    return lastMark;
  }

  /** The offset in a segment from which no mark confirms its records; its size if there are none. */
  public long unconfirmedFrom(int segment) {
    Place first = unconfirmed.peek();
    if (first == null || segment < first.segment()) {
      return segments.get(segment).file().size();
    }
    return segment == first.segment() ? first.offset() : 0;
  }

  /** The source of {@link #highestMark()}. */
  public Witness witness() {
    boolean isOfSnapshot = SnapshotNames.newestLsn(disk) == promised || base.lsn() == promised;
    return highestMark != promised
        ? Witness.LATER_RECORD
        : isOfSnapshot ? Witness.SNAPSHOT : Witness.BACKUP;
  }

  /** The highest record of which it is known that it and all earlier ones were durable. */
  public long highestMark() {
    return highestMark;
  }

  /** The first damage, or null if the journal is intact. */
  public Damage damage() {
    return damage;
  }

  /** True if the record after the base must begin a new file, whatever the other files contain. */
  public boolean endsBehindBase() {
    return endsBehindBase;
  }

  /** True if the only damage is zeros at the very end, as {@link DiskFile#reserve} leaves them. */
  public boolean endsInReserve() {
    return endsInReserve;
  }

  /** What is wrong with records that the base covers, or "". */
  public String unneeded() {
    return unneeded;
  }

  private void scan(int index) {
    Segment segment = segments.get(index);
    bytes.load(segment.file(), segment.file().size());
    boolean mayBeginEarlier = index == 0 && segment.firstLsn() <= lastLsn;
    if (damage == null && !mayBeginEarlier && segment.firstLsn() != lastLsn + 1) {
      found(
          index == 0 && base.lsn() > 0 ? Kind.NOT_BEHIND_BASE : Kind.MISSING_FILE,
          index,
          0,
          "the file begins with record %d, and record %d is missing",
          segment.firstLsn(),
          lastLsn + 1);
    }
    int offset = damage == null && segment.firstLsn() <= base.lsn() ? skipToBase(segment) : 0;
    while (damage == null && offset < bytes.size()) {
      RecordHeader header = bytes.header(offset);
      if (isNext(header, index, offset)) {
        offset = take(header, index, offset);
      }
    }
    boolean isJoined = damage == null || damage.segment() == index;
    if (isJoined && !endsBehindBase && lastLsn >= segment.firstLsn()) {
      extents.add(
          new Extent(segment.file().name(), segment.firstLsn(), lastLsn, offset, lastChecksum));
    }
    if (damage != null) {
      endsInReserve = damage.segment() == index && offset < bytes.size() && bytes.isBlank(offset);
      highestMark = Math.max(highestMark, bytes.highestMark(offset));
    }
  }

  private void checkEnd() {
    int last = segments.size() - 1;
    if (damage == null && last >= 0 && lastLsn < highestMark) {
      int end = Math.toIntExact(segments.get(last).file().size());
      found(Kind.WRONG_BYTES, last, end, "the journal ends with record %d", lastLsn);
    }
  }

  /**
   * Returns where the record after the base begins. Only the headers of earlier records are read.
   */
  private int skipToBase(Segment segment) {
    int offset = 0;
    for (long lsn = segment.firstLsn(); lsn <= base.lsn(); lsn++) {
      RecordHeader header = bytes.header(offset);
      boolean isThere = header != null && header.lsn() == lsn;
      if (!isThere || header.length() > bytes.behind(offset)) {
        unneeded = "%s at offset %d: record %d is missing or damaged"
            .formatted(segment.file().name(), offset, lsn);
        return findNext(offset);
      }
      if (lsn == base.lsn() && header.checksum() != base.checksum()) {
        found(
            Kind.NOT_BEHIND_BASE,
            0,
            offset,
            "record %d is not the one that the snapshot was taken at",
            lsn);
        return offset;
      }
      offset += RecordHeader.BYTES + header.length();
    }
    return offset;
  }

  private int findNext(int from) {
    int next = bytes.find(base.lsn() + 1, from);
    if (next >= 0) {
      return next;
    }
    endsBehindBase = true;
    highestMark = Math.max(highestMark, bytes.highestMark(from));
    if (highestMark > base.lsn()) {
      found(Kind.WRONG_BYTES, 0, from, "there is no readable header of record %d", base.lsn() + 1);
    }
    return bytes.size();
  }

  private boolean isNext(RecordHeader header, int index, int offset) {
    long lsn = lastLsn + 1;
    int room = bytes.behind(offset);
    if (header == null) {
      wrong(index, offset, "there is no readable header of record %d", lsn);
    } else if (header.lsn() != lsn) {
      wrong(index, offset, "there is record %d instead of %d", header.lsn(), lsn);
    } else if (header.previous() != lastChecksum) {
      // No crash leaves an intact record that follows another one than the snapshot's last.
      boolean isForeign = lsn == base.lsn() + 1 && base.lsn() > 0;
      Kind kind = isForeign ? Kind.NOT_BEHIND_BASE : Kind.WRONG_BYTES;
      found(kind, index, offset, "record %d does not follow the record before it", lsn);
    } else if (header.length() > options.maxRecordBytes()) {
      throw new IllegalArgumentException(
          "record %d has %d bytes, but these options allow %d: open with a greater maxRecordBytes"
              .formatted(lsn, header.length(), options.maxRecordBytes()));
    } else if (header.length() > room) {
      wrong(
          index,
          offset,
          "record %d has %d bytes, the file ends after %d",
          lsn,
          header.length(),
          room);
    } else if (!rules.isIntact(bytes.isIntact(header, offset))) {
      wrong(index, offset, "the payload of record %d does not match its checksum", lsn);
    }
    return damage == null;
  }

  private int take(RecordHeader header, int index, int offset) {
    reader.record(header.lsn(), bytes.payload(header, offset));
    lastLsn = header.lsn();
    lastChecksum = header.checksum();
    lastMark = header.durable();
    while (!unconfirmed.isEmpty() && unconfirmed.peek().lsn() <= lastMark) {
      unconfirmed.remove();
    }
    unconfirmed.add(new Place(lastLsn, index, offset));
    highestMark = Math.max(highestMark, header.durable());
    return offset + RecordHeader.BYTES + header.length();
  }

  private void wrong(int segment, int offset, String what, Object... details) {
    found(Kind.WRONG_BYTES, segment, offset, what, details);
  }

  private void found(Kind kind, int segment, int offset, String what, Object... details) {
    damage = new Damage(kind, segment, offset, what.formatted(details));
  }
}
