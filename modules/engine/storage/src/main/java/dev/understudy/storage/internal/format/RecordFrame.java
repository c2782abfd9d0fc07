package dev.understudy.storage.internal.format;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.List;

/** A reusable buffer for the records that are about to be written. */
public final class RecordFrame {
  private static final int MOST_KEPT = 512 << 10;
  private ByteBuffer kept = ByteBuffer.allocate(1 << 10);

  /** Returns a buffer with room for a header, followed by this payload. */
  public ByteBuffer around(Buffer payload) {
    ByteBuffer record = room(RecordHeader.BYTES + payload.length());
    payload.getBytes(record.array(), RecordHeader.BYTES);
    return record;
  }

  /**
   * Returns a buffer with room for a header, followed by these remaining bytes. The payload's
   * position stays.
   */
  public ByteBuffer around(ByteBuffer payload) {
    ByteBuffer record = room(RecordHeader.BYTES + payload.remaining());
    record.put(RecordHeader.BYTES, payload, payload.position(), payload.remaining());
    return record;
  }

  /** Returns a buffer with the first payloads, each after room for a header; at least one. */
  public ByteBuffer around(List<Buffer> payloads, long mostBytes) {
    int length = 0;
    int count = 0;
    while (count < payloads.size() && length < Math.min(mostBytes, MOST_KEPT / 2)) {
      length += RecordHeader.BYTES + payloads.get(count++).length();
    }
    ByteBuffer records = room(length);
    int end = 0;
    for (Buffer payload : payloads.subList(0, count)) {
      payload.getBytes(records.array(), end + RecordHeader.BYTES);
      end += RecordHeader.BYTES + payload.length();
    }
    return records;
  }

  private ByteBuffer room(int length) {
    if (length > MOST_KEPT) {
      return ByteBuffer.allocate(length);
    }
    if (length > kept.capacity()) {
      kept = ByteBuffer.allocate(Math.min(MOST_KEPT, 2 * length));
    }
    return kept.clear().limit(length);
  }
}
