package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.internal.format.FieldReader;
import dev.understudy.storage.internal.format.StateHash;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the records that replace the front of a journal. */
public final class RecordsTarget implements SnapshotTarget<List<Buffer>> {
  private final List<Buffer> records = new ArrayList<>();

  @Override
  public void take(int kind, FieldReader fields, StateHash hash) {
    if (kind != SnapshotFormat.RECORD) {
      throw SnapshotFormat.unknown(kind);
    }
    byte[] record = fields.octets();
    records.add(Buffer.buffer(record));
    hash.addRecord(records.size(), record);
  }

  @Override
  public List<Buffer> state() {
    return records;
  }
}
