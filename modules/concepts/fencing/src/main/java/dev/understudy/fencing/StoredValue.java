package dev.understudy.fencing;

import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.fencing.ValueMessage.Get;
import dev.understudy.fencing.ValueMessage.Put;
import dev.understudy.fencing.ValueMessage.Value;
import java.util.List;
import java.util.function.LongPredicate;

/** The part of a {@link FencedStorage} that keeps the value of a {@link FencedValue}. */
final class StoredValue {
  private static final int SAVES_PER_COMPACTION = 64;

  private final NodeAccess storage;
  private final LongPredicate admits;

  // Durable.
  private Put last = new Put(0, "", 0, "");

  // Volatile.
  private int saves = SAVES_PER_COMPACTION; // or a storage that crashes often would never compact

  /** Takes the storage's check of an epoch, which answers the writer itself if it refuses. */
  StoredValue(NodeAccess storage, LongPredicate admits) {
    this.storage = storage;
    this.admits = admits;
  }

  void load() {
    storage.load(Put.class).ifPresent(saved -> last = saved);
  }

  void onPut(String sender, Put put) {
    if (isRepeatedOrOvertaken(put)) {
      storage.reply(new Written(put.version()));
    } else if (admits.test(put.epoch())) {
      last = put;
      storage.save(put);
      dropReplacedValues();
      storage.reply(new Written(put.version()));
    }
  }

  private boolean isRepeatedOrOvertaken(Put put) {
    return put.epoch() == last.epoch()
        && put.writer().equals(last.writer())
        && put.version() <= last.version();
  }

  private void dropReplacedValues() {
    if (++saves > SAVES_PER_COMPACTION && !storage.isGuest() && storage.compactLog(0, List.of())) {
      saves = 0;
    }
  }

  void onGet(String sender, Get get) {
    storage.reply(new Value(last.json()));
  }
}
