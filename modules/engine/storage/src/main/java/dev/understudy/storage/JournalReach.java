package dev.understudy.storage;

import dev.understudy.storage.internal.format.RecordHeader;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.wal.SegmentBytes;
import java.util.List;

/**
 * Checks that a store's journal still reaches the record at which its newest snapshot was taken.
 * This normally holds, because the newest segment is never deleted. If it does not, the journal was
 * cut or lost together with acknowledged records after the snapshot, and nothing else on the disk
 * would reveal that.
 */
final class JournalReach {
  private JournalReach() {}

  /**
   * Checks the names of the segments, and the content of the newest one.
   *
   * @param beganWith the last record of an initial snapshot from elsewhere, which the journal need
   *     not reach
   * @throws CorruptStoreException if the journal ends before the snapshot
   */
  static void check(Disk disk, SnapshotFile snapshot, long beganWith) {
    if (snapshot.lsn() <= beganWith || snapshot.base().checksum() == 0) {
      return;
    }
    List<String> segments = SegmentNames.in(disk);
    if (segments.isEmpty()) {
      throw lost("no file of the journal is there", snapshot);
    }
    String newest = segments.get(segments.size() - 1);
    if (SegmentNames.firstLsn(newest) <= snapshot.lsn() && !reaches(disk, newest, snapshot.lsn())) {
      throw lost("the journal ends in " + newest + " before record " + snapshot.lsn(), snapshot);
    }
  }

  private static boolean reaches(Disk disk, String segment, long lsn) {
    DiskFile file = disk.open(segment);
    try {
      SegmentBytes bytes = new SegmentBytes();
      bytes.load(file, file.size());
      int offset = 0;
      long next = SegmentNames.firstLsn(segment);
      RecordHeader header = bytes.header(offset);
      while (next < lsn && header != null && header.lsn() == next) {
        offset += RecordHeader.BYTES + header.length();
        next++;
        header = offset < bytes.size() ? bytes.header(offset) : null;
      }
      // Damage to records that the snapshot covers loses nothing: the record, or its place, is
      // still there.
      boolean isThere = next == lsn && offset + RecordHeader.BYTES <= bytes.size();
      return isThere || (offset < bytes.size() && bytes.find(lsn, offset) >= 0);
    } finally {
      file.close();
    }
  }

  private static CorruptStoreException lost(String what, SnapshotFile snapshot) {
    return new CorruptStoreException(
        "refusing to open the store: " + what + ", though " + snapshot.file()
            + " was taken there: acknowledged records that came after it are gone. Restore the store from a"
            + " backup, or open it knowingly without them: "
            + CorruptJournalException.ACCEPT_LOSS,
        null);
  }
}
