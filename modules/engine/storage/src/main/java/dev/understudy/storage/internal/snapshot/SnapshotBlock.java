package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.internal.format.Checksum;
import java.nio.ByteBuffer;

/**
 * A block of a snapshot file, which is written and checked as a unit.
 *
 * <pre>
 *  offset  0 length            4 bytes  of the content
 *          4 headChecksum      4        CRC32C of the length
 *          8 contentChecksum   4        CRC32C of the content
 *         12 content
 * </pre>
 *
 * <p>Both checksums also cover the place: the snapshot's LSN and the offset of the block. So a
 * block of another snapshot or a missing block is detected.
 */
final class SnapshotBlock {
  static final int HEAD = 12;

  private SnapshotBlock() {}

  /** Creates the block with this content, for an offset of the snapshot at an LSN. */
  static ByteBuffer of(ByteBuffer content, long lsn, long offset, Checksum checksums) {
    ByteBuffer block = ByteBuffer.allocate(HEAD + content.remaining());
    block.putInt(0, content.remaining());
    block.put(HEAD, content, content.position(), content.remaining());
    byte[] bytes = block.array();
    block.putInt(4, checksums.placed(lsn, offset, bytes, 0, Integer.BYTES));
    block.putInt(8, checksums.placed(lsn, offset, bytes, HEAD, bytes.length - HEAD));
    return block;
  }

  /**
   * Reads the block at an offset.
   *
   * @return its content
   * @throws DamagedSnapshotException if there is no intact block
   */
  static ByteBuffer read(
      DiskFile file, long lsn, long offset, Checksum checksums, StoreRules rules) {
    long left = file.size() - offset - HEAD;
    ByteBuffer head = ByteBuffer.allocate(HEAD);
    if (left < 0) {
      throw new DamagedSnapshotException(file.name(), "it ends at byte " + file.size());
    }
    file.read(offset, head);
    int length = head.getInt(0);
    boolean isHead = head.getInt(4) == checksums.placed(lsn, offset, head.array(), 0, 4);
    // Not a rule that a twin could omit, because nothing can be read without a length.
    if (!isHead || length < 0 || length > left) {
      throw new DamagedSnapshotException(
          file.name(), "no whole block begins at byte %d of %d".formatted(offset, file.size()));
    }
    ByteBuffer content = ByteBuffer.allocate(length);
    file.read(offset + HEAD, content);
    int checksum = checksums.placed(lsn, offset, content.array(), 0, length);
    if (!rules.isWhole(head.getInt(8) == checksum)) {
      throw new DamagedSnapshotException(
          file.name(), "the block at byte %d does not match its checksum".formatted(offset));
    }
    return content.clear();
  }
}
