package dev.understudy.storage.internal.format;

import java.nio.ByteBuffer;

/**
 * The header of every record in the journal.
 *
 * <pre>
 *  offset  0 magic             4 bytes  "UWL1": where a search for records may begin again
 *          4 length            4        of the payload, in bytes
 *          8 lsn               8        the number of the record
 *         16 durable           8        the highest record known to be durable when this was written
 *         24 previous          4        the checksum of the record before: the chain
 *         28 payloadChecksum   4        CRC32C of the payload
 *         32 checksum          4        CRC32C of all the above and of the place
 * </pre>
 *
 * <p>The last checksum makes a header verifiable by itself, so its {@code durable} mark can be
 * trusted even if everything before it is damaged. It also covers the place (segment and offset).
 * So bytes that only look like a record, such as a copy of a journal inside a payload, are not
 * mistaken for one.
 */
public record RecordHeader(
    int length, long lsn, long durable, int previous, int payloadChecksum, int checksum) {
  public static final int BYTES = 36;
  public static final int MAGIC = 0x55574c31;
  private static final int COVERED = 32;

  /**
   * Writes the header in front of a payload that is already in place, and returns its checksum.
   *
   * @param record part of an array: room for the header, and the payload up to the limit
   * @param segment the first LSN of the file to which it will be written; {@code offset} is its
   *     place there
   */
  public static int write(
      ByteBuffer record,
      long lsn,
      long durable,
      int previous,
      long segment,
      long offset,
      Checksum checksums) {
    int length = record.limit() - BYTES;
    record
        .putInt(0, MAGIC)
        .putInt(4, length)
        .putLong(8, lsn)
        .putLong(16, durable)
        .putInt(24, previous)
        .putInt(28, checksums.of(record.array(), record.arrayOffset() + BYTES, length));
    int checksum = checksums.placed(segment, offset, record.array(), record.arrayOffset(), COVERED);
    record.putInt(COVERED, checksum);
    return checksum;
  }

  /** Reads the header at an offset of a segment, or returns null if there is no intact one. */
  public static RecordHeader read(ByteBuffer bytes, int offset, long segment, Checksum checksums) {
    return read(bytes, offset, segment, offset, checksums);
  }

  /** The same for a part of a segment. {@code place} is the offset in the whole segment. */
  public static RecordHeader read(
      ByteBuffer bytes, int offset, long segment, long place, Checksum checksums) {
    if (bytes.limit() - offset < BYTES || bytes.getInt(offset) != MAGIC) {
      return null;
    }
    int checksum = bytes.getInt(offset + COVERED);
    if (checksum != checksums.placed(segment, place, bytes.array(), offset, COVERED)) {
      return null;
    }
    return new RecordHeader(
        bytes.getInt(offset + 4),
        bytes.getLong(offset + 8),
        bytes.getLong(offset + 16),
        bytes.getInt(offset + 24),
        bytes.getInt(offset + 28),
        checksum);
  }

  /** True if the payload after the header at this offset matches its checksum. */
  public boolean fits(ByteBuffer bytes, int offset, Checksum checksums) {
    return payloadChecksum == checksums.of(bytes.array(), offset + BYTES, length);
  }
}
