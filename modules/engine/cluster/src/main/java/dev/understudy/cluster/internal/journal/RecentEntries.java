package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.internal.codec.RecordWalk;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/**
 * The encodings of the newest log entries in a process. A follower in the leader's process appends
 * the very same immutable record at the same index, and so does not encode it again. Any thread may
 * use it.
 */
public final class RecentEntries {
  private static final int SLOTS = 1024;
  private static final int LONGEST = 4 << 10; // bytes, so that all slots together stay small

  private record Encoded(Object entry, Buffer bytes) {}

  private final AtomicReferenceArray<Encoded> byIndex = new AtomicReferenceArray<>(SLOTS);

  /** The encoding of this entry, which nobody may change. An entry that can change is not kept. */
  @SuppressWarnings("ReferenceEquality") // comparing the contents would cost as much as encoding
  Buffer encoded(long index, Object entry, Supplier<Buffer> encoding) {
    int slot = (int) (index % SLOTS);
    Encoded known = byIndex.get(slot);
    if (known != null && known.entry() == entry) {
      return known.bytes();
    }
    Buffer bytes = encoding.get();
    if (bytes.length() <= LONGEST && RecordWalk.copyOf(entry) == entry) {
      byIndex.set(slot, new Encoded(entry, bytes));
    }
    return bytes;
  }
}
