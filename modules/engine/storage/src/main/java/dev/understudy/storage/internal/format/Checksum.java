package dev.understudy.storage.internal.format;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes CRC32C checksums over byte arrays. The object can be reused. */
public final class Checksum {
  private final CRC32C crc = new CRC32C();
  private final byte[] place = new byte[2 * Long.BYTES];
  private final ByteBuffer placeFields = ByteBuffer.wrap(place);

  int of(byte[] bytes, int offset, int length) {
    crc.reset();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  /** The checksum of bytes and their position, so that the same bytes elsewhere do not match. */
  public int placed(long where, long offsetThere, byte[] bytes, int offset, int length) {
    placeFields.putLong(0, where).putLong(Long.BYTES, offsetThere);
    crc.reset();
    crc.update(place, 0, place.length);
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
