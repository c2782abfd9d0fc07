package dev.understudy.storage;

import dev.understudy.storage.internal.format.Checksum;
import dev.understudy.storage.internal.format.RecordFrame;
import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.wal.DurableExtents;
import dev.understudy.storage.internal.wal.JournalRules;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A journal. Records are appended, flushed together, and restored after a crash in the same order
 * (Mohan et al., "ARIES", 1992; group commit: Gray and Reuter, "Transaction Processing", 1993).
 *
 * <p>Acknowledge a record only when a {@link #flush()} that was called after its append has
 * succeeded. Records have log sequence numbers (LSNs), from 1 and without gaps. They are stored in
 * segment files {@code wal-<first LSN>.log}.
 *
 * <p>Not thread-safe: call all methods from the same context.
 */
public final class WriteAheadLog {

  /**
   * The sizes of a journal.
   *
   * @param segmentBytes a segment that has reached this size, in bytes, gets no further records
   * @param maxRecordBytes the longest payload that is accepted and read, in bytes
   */
  public record Options(int segmentBytes, int maxRecordBytes) {
    private static final int MEBIBYTE = 1 << 20;

    /**
     * Refuses sizes below 1 byte or above 512 MiB, because a segment is read into memory as a
     * whole.
     */
    public Options {
      checkSize("segmentBytes", segmentBytes);
      checkSize("maxRecordBytes", maxRecordBytes);
    }

    /** Segments of 64 MiB, records of up to 16 MiB. */
    public static Options defaults() {
      return new Options(64 * MEBIBYTE, 16 * MEBIBYTE);
    }

    private static void checkSize(String what, int bytes) {
      if (bytes < 1 || bytes > 512 * MEBIBYTE) {
        throw new IllegalArgumentException(
            what + " is " + bytes + "; choose 1 to " + 512 * MEBIBYTE);
      }
    }
  }

  /**
   * The point at which a journal begins: after a record that a snapshot covers.
   *
   * @param lsn the LSN of that record; 0 if the journal begins with its first record
   * @param checksum the checksum of that record, which the next record must contain
   */
  public record Base(long lsn, int checksum) {
    /** Before the first record. */
    public static final Base START = new Base(0, 0);
  }

  /** Gets the records of a journal while it is opened, one by one and in order. */
  @FunctionalInterface
  public interface Reader {

    /**
     * Called for each record. Do not make results visible to others until the journal is open,
     * since that may still fail.
     *
     * @param payload its bytes, valid only during this call
     */
    void record(long lsn, ByteBuffer payload);
  }

  /**
   * An open journal, in which all records are durable, and a report of what was found and possibly
   * cut.
   */
  public record Opened(WriteAheadLog log, RecoveryReport report) {}

  private static final int RESERVE = 256 << 10; // bytes of zeros; PostgreSQL fills a whole segment
  private static final int SMALL = 16 << 10; // for larger writes the zeros cost more than they save
  private static final int SMALL_IN_A_ROW = 16; // before the next write is expected to be small too

  private final Disk disk;
  private final Options options;
  private final JournalRules rules;
  private final Checksum checksums = new Checksum();
  private final RecordFrame frame = new RecordFrame();

  private DiskFile active; // durable, because its bytes are the journal; null before the first one
  private long activeFirstLsn;
  private long lastLsn; // volatile, because recovery counts the records again
  private int lastChecksum; // volatile: it is in the last record, too
  private final DurableExtents durable; // durable, as every record carries its end in its time
  private List<DiskFile> unsynced = new ArrayList<>(); // volatile: recovery syncs every segment
  private List<Extent> rolled = new ArrayList<>(); // volatile, for the same reason
  private long lastMark; // volatile: the last record contains it
  private boolean hasNewSegment; // volatile, for the same reason
  private int untilReserve; // volatile: it only decides about zeros
  private boolean isFull; // volatile: it only says where the next record goes
  private final GroupCommit flushes = new GroupCommit(this::unflushed, this::flushOnce);

  WriteAheadLog(
      Disk disk, Options options, JournalRules rules, DurableExtents durable, DiskFile active) {
    this.disk = disk;
    this.options = options;
    this.rules = rules;
    this.durable = durable;
    this.lastLsn = durable.end().lsn();
    this.lastChecksum = durable.end().checksum();
    if (active != null) {
      this.active = active;
      this.activeFirstLsn = SegmentNames.firstLsn(active.name());
      this.unsynced.add(active);
    }
  }

  /** Opens or creates the journal on a disk with the default options. */
  public static Future<Recovered> open(Disk disk) {
    return open(disk, Options.defaults());
  }

  /**
   * Opens or creates the journal on a disk. A torn tail, whose records cannot have been
   * acknowledged, is cut and reported. Opening twice gives the same records as opening once, even
   * if a crash came in between.
   *
   * @return the journal, in which all records are durable. Fails with {@link
   *     CorruptJournalException} if records are damaged that were durable, and with {@link
   *     IllegalArgumentException} if a record is longer than the options allow; nothing on the disk
   *     has then changed
   */
  public static Future<Recovered> open(Disk disk, Options options) {
    return open(disk, options, JournalRules.KEPT);
  }

  /**
   * Opens or creates the journal after a base, which a durable snapshot covers. Records up to the
   * base are not needed, so they may be damaged or missing. The others are passed to the reader and
   * not kept in memory.
   *
   * @return the journal. Fails like {@link #open(Disk, Options)}, and also with {@link
   *     CorruptJournalException} if the record after the base is missing while later ones exist, or
   *     if the record at the base has another checksum
   */
  public static Future<Opened> open(Disk disk, Options options, Base base, Reader reader) {
    return open(disk, options, JournalRules.KEPT, base, base.lsn(), reader);
  }

  static Future<Recovered> open(Disk disk, Options options, JournalRules rules) {
    List<Buffer> records = new ArrayList<>();
    Reader collector = (lsn, payload) -> {
      byte[] bytes = new byte[payload.remaining()];
      payload.get(bytes);
      records.add(Buffer.buffer(bytes));
    };
    return open(disk, options, rules, Base.START, 0, collector)
        .map(opened -> new Recovered(opened.log(), records, opened.report()));
  }

  /** {@code promised} is a record that is known from another source to have been durable. */
  static Future<Opened> open(
      Disk disk, Options options, JournalRules rules, Base base, long promised, Reader reader) {
    return Future.<Void>succeededFuture()
        .compose(now -> new Recovery(disk, options, rules, base, promised, reader).run());
  }

  /**
   * Writes a record, which is not durable until the next flush.
   *
   * @return its LSN
   * @throws IllegalArgumentException if it is longer than the options allow
   * @throws DiskFullException if there is no room; the journal is unchanged
   * @throws SyncFailedException if an earlier flush of this journal has failed
   */
  public long append(Buffer payload) {
    checkAllowed(payload.length());
    return write(frame.around(payload));
  }

  /**
   * Writes the remaining bytes as a record, like {@link #append(Buffer)}. The buffer's position
   * stays.
   */
  public long append(ByteBuffer payload) {
    checkAllowed(payload.remaining());
    return write(frame.around(payload));
  }

  /** See {@link SnapshotJournal#append(List)}. */
  void append(List<Buffer> payloads) {
    payloads.forEach(payload -> checkAllowed(payload.length()));
    for (int next = 0; next < payloads.size(); ) {
      beginSegmentIfFull();
      ByteBuffer records = frame.around(
          payloads.subList(next, payloads.size()), options.segmentBytes() - active.size());
      long lsn = lastLsn;
      int checksum = lastChecksum;
      for (int offset = 0; offset < records.limit(); ) {
        int length = RecordHeader.BYTES + payloads.get(next++).length();
        checksum = writeHeader(records.slice(offset, length), ++lsn, checksum, offset);
        offset += length;
      }
      write(records, lsn, checksum);
      untilReserve = records.limit() < SMALL ? Math.max(0, untilReserve - 1) : SMALL_IN_A_ROW;
      if (untilReserve == 0) {
        active.reserve(RESERVE);
      }
    }
  }

  /**
   * Makes all records appended so far durable. Calls during a flush share the next one. If
   * everything is durable already, the call costs nothing.
   *
   * @return succeeds when they are durable. If it fails with {@link SyncFailedException}, it is
   *     unknown what is durable, and every later append and flush of this journal fails
   */
  public Future<Void> flush() {
    return durableLsn() == lastLsn ? Future.succeededFuture() : flushes.ask();
  }

  /** The LSN of the newest record, or 0 if there is none. */
  public long lastLsn() {
    return lastLsn;
  }

  /** The LSN up to which all records are known to be durable. */
  public long durableLsn() {
    return durable.end().lsn();
  }

  /** The checksum of the newest durable record, or 0 if there is none. */
  public int checksum() {
    return durable.end().checksum();
  }

  /** The checksum of the newest record, durable or not. */
  int lastChecksum() {
    return lastChecksum;
  }

  /** The durable part of the journal, oldest first, without gaps. */
  public List<Extent> extents() {
    return durable.all();
  }

  /**
   * Deletes the segments in which all records have an LSN below this one, oldest first. A segment
   * is kept until a later durable record confirms that it was durable. Otherwise a journal without
   * its front could not be distinguished from one that was never flushed.
   *
   * @return succeeds when the deletion is durable
   * @throws IllegalArgumentException if a record before this LSN is not durable yet
   */
  public Future<Void> truncateBefore(long lsn) {
    if (lsn > durableLsn() + 1) {
      throw new IllegalArgumentException(
          "the journal cannot be truncated before record %d: only %d are durable"
              .formatted(lsn, durableLsn()));
    }
    List<String> names = SegmentNames.in(disk);
    List<String> before =
        names.subList(0, SegmentNames.holding(names, Math.min(lsn, durable.mark())));
    for (String name : before) {
      durable.remove(name);
      disk.delete(name);
    }
    return before.isEmpty() ? Future.succeededFuture() : rules.syncDirectory(disk);
  }

  /** Closes the files without a flush. */
  public void close() {
    unsynced.forEach(DiskFile::close);
  }

  private void checkAllowed(int length) {
    flushes.checkHealthy();
    if (length > options.maxRecordBytes()) {
      throw new IllegalArgumentException("a record of %d bytes is longer than the allowed %d: "
              .formatted(length, options.maxRecordBytes())
          + "split it, or open with a greater maxRecordBytes");
    }
  }

  private long write(ByteBuffer record) {
    beginSegmentIfFull();
    write(record, lastLsn + 1, writeHeader(record, lastLsn + 1, lastChecksum, 0));
    return lastLsn;
  }

  /** Completes a record that will begin this far after the end of the segment. */
  private int writeHeader(ByteBuffer record, long lsn, int previous, int offset) {
    return RecordHeader.write(
        record, lsn, durableLsn(), previous, activeFirstLsn, active.size() + offset, checksums);
  }

  /** Writes complete records, of which the last has this LSN and checksum. */
  private void write(ByteBuffer records, long lsn, int checksum) {
    active.append(records);
    lastMark = durableLsn();
    lastChecksum = checksum;
    lastLsn = lsn;
  }

  private void beginSegmentIfFull() {
    if (active != null && !isFull && active.size() < options.segmentBytes()) {
      return;
    }
    if (active != null) {
      active.reserve(
          0); // zeros between two records would be damage; the next flush syncs this first
    }
    DiskFile next = disk.open(SegmentNames.of(lastLsn + 1));
    if (active != null) {
      rolled.add(written());
    }
    active = next;
    activeFirstLsn = lastLsn + 1;
    isFull = false;
    unsynced.add(active);
    hasNewSegment = true;
  }

  /** The newest record, durable or not, as the base of the records after it. */
  Base end() {
    return new Base(lastLsn, lastChecksum);
  }

  /** Begins a new segment with the next record, so that the earlier segments can be deleted. */
  void roll() {
    isFull = true;
  }

  /** The content of the active segment, durable or not. */
  private Extent written() {
    return new Extent(active.name(), activeFirstLsn, lastLsn, active.size(), lastChecksum);
  }

  private Future<Void> flushOnce() {
    if (durableLsn() == lastLsn) {
      return Future.succeededFuture(); // the previous flush has covered the request
    }
    List<Extent> covered = rolled;
    rolled = new ArrayList<>();
    if (lastLsn >= activeFirstLsn) {
      covered.add(written());
    }
    long mark = lastMark;
    List<DiskFile> files = unsynced;
    unsynced = new ArrayList<>(List.of(active));
    Future<Void> synced = Future.succeededFuture();
    for (DiskFile file : files) {
      synced = synced.compose(done -> rules.sync(disk, file));
    }
    if (hasNewSegment) {
      hasNewSegment = false;
      synced = synced.compose(done -> rules.syncDirectory(disk));
    }
    return synced.onSuccess(done -> {
      durable.add(covered, mark);
      files.removeAll(unsynced);
      files.forEach(DiskFile::close);
    });
  }

  private String unflushed() {
    return "records %d to %d of the journal".formatted(durableLsn() + 1, lastLsn);
  }
}
