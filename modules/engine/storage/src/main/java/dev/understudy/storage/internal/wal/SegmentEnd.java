package dev.understudy.storage.internal.wal;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.internal.format.Checksum;
import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import java.nio.ByteBuffer;

/**
 * Finds gaps among old segments without reading them whole. They are deleted oldest first, but a
 * crash can keep a later delete without an earlier one.
 */
public final class SegmentEnd {
  private static final int FIRST_READ = 4 << 10; // bytes

  private SegmentEnd() {}

  /** True if a segment ends with a record before this one. A damaged end proves no gap. */
  public static boolean isBefore(Disk disk, String name, long lsn) {
    DiskFile file = disk.open(name);
    try {
      long segment = SegmentNames.firstLsn(name);
      Checksum checksums = new Checksum();
      long start = file.size();
      for (long length = FIRST_READ; start > 0; length *= 4) {
        start = Math.max(0, file.size() - length);
        ByteBuffer end = ByteBuffer.allocate(Math.toIntExact(file.size() - start));
        file.read(start, end);
        for (int at = end.limit() - RecordHeader.BYTES; at >= 0; at--) {
          RecordHeader last = RecordHeader.read(end, at, segment, start + at, checksums);
          if (last != null) {
            return last.lsn() < lsn && at + RecordHeader.BYTES + last.length() == end.limit();
          }
        }
      }
      return false;
    } finally {
      file.close();
    }
  }
}
