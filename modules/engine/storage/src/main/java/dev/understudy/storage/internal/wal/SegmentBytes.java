package dev.understudy.storage.internal.wal;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.format.Checksum;
import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** The bytes of one segment in memory. The next segment reuses the array. */
public final class SegmentBytes {
  private final Checksum checksums = new Checksum();
  private ByteBuffer bytes = ByteBuffer.allocate(0);
  private ByteBuffer payload = bytes;
  private long firstLsn;

  /** Reads the first {@code size} bytes of a file. */
  public void load(DiskFile file, long size) {
    int length = Math.toIntExact(size);
    if (bytes.capacity() < length) {
      bytes = ByteBuffer.allocate(length);
    }
    bytes.clear().limit(length);
    file.read(0, bytes);
    payload = bytes.duplicate();
    firstLsn = SegmentNames.firstLsn(file.name());
  }

  public int size() {
    return bytes.limit();
  }

  /** The header at an offset, or null if there is no intact one. */
  public RecordHeader header(int offset) {
    return RecordHeader.read(bytes, offset, firstLsn, checksums);
  }

  /** The number of bytes after a header at this offset. */
  int behind(int offset) {
    return bytes.limit() - offset - RecordHeader.BYTES;
  }

  /** True if there are only zeros from this offset on. */
  boolean isBlank(int from) {
    return IntStream.range(from, size()).allMatch(offset -> bytes.get(offset) == 0);
  }

  /** True if the record at this offset lacks its end and nothing follows, as after a crash. */
  public boolean isCutShort(int offset) {
    RecordHeader header = header(offset);
    return isBlank(offset + RecordHeader.BYTES + (header == null ? 0 : header.length()) - 1);
  }

  /** Gives every intact record after this one to the reader, also those behind damage. */
  public void readIntact(long lsn, WriteAheadLog.Reader reader) {
    for (int at = 0; at < size(); at++) {
      RecordHeader next = header(at);
      if (next != null && next.lsn() > lsn && next.length() <= behind(at) && isIntact(next, at)) {
        reader.record(next.lsn(), payload(next, at));
      }
    }
  }

  /** True if the payload of the record at this offset matches its checksum. */
  boolean isIntact(RecordHeader header, int offset) {
    return header.fits(bytes, offset, checksums);
  }

  /** The payload of the record at this offset, valid until the next call. */
  ByteBuffer payload(RecordHeader header, int offset) {
    int start = offset + RecordHeader.BYTES;
    return payload.clear().limit(start + header.length()).position(start);
  }

  /**
   * Searches for the header of a record from an offset on, and returns -1 if there is none. Every
   * offset is tried, because after damage it is unknown where a record begins.
   */
  public int find(long lsn, int from) {
    for (int offset = from; offset <= bytes.limit() - RecordHeader.BYTES; offset++) {
      RecordHeader header = header(offset);
      if (header != null && header.lsn() == lsn) {
        return offset;
      }
    }
    return -1;
  }

  /** The highest durable mark in any header from an offset on, or 0 if there is none. */
  long highestMark(int from) {
    long highest = 0;
    for (int offset = from; offset <= bytes.limit() - RecordHeader.BYTES; offset++) {
      RecordHeader header = header(offset);
      if (header != null) {
        highest = Math.max(highest, header.durable());
      }
    }
    return highest;
  }
}
