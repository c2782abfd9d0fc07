package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.internal.format.FieldWriter;
import dev.understudy.storage.internal.format.StateHash;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;

/**
 * The records that replace the front of a journal. Each is requested only when there is room for
 * it.
 */
public final class RecordsWalk implements SnapshotContent {
  private final Iterator<Buffer> records;
  private long written;

  public RecordsWalk(Iterator<Buffer> records) {
    this.records = records;
  }

  @Override
  public boolean writeNext(FieldWriter fields, StateHash hash) {
    if (!records.hasNext()) {
      return false;
    }
    byte[] record = records.next().getBytes();
    SnapshotFormat.record(fields, record);
    hash.addRecord(++written, record);
    return true;
  }
}
