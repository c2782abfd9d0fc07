package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.internal.format.FieldReader;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Reads the records of a journal's snapshot by their numbers, with one block at a time in memory. */
public final class SnapshotRecords implements IntFunction<Buffer> {
  private final Snapshots<?> snapshots;
  private final SnapshotFile snapshot;
  private final NavigableMap<Integer, Long> offsets = new TreeMap<>(); // by a block's first record
  private List<Buffer> block = List.of();
  private int first;

  public SnapshotRecords(Snapshots<?> snapshots, SnapshotFile snapshot) {
    this.snapshots = snapshots;
    this.snapshot = snapshot;
    offsets.put(0, 0L);
  }

  @Override
  public Buffer apply(int number) {
    while (number < first || number >= first + block.size()) {
      Map.Entry<Integer, Long> nearest = offsets.floorEntry(number);
      read(nearest.getKey(), nearest.getValue());
    }
    return block.get(number - first);
  }

  private void read(int number, long offset) {
    FieldReader fields = snapshots.block(snapshot, offset);
    long next = offset + SnapshotBlock.HEAD + fields.left();
    if (offset == 0) {
      SnapshotFormat.skipBeginning(fields);
    }
    List<Buffer> records = new ArrayList<>();
    while (fields.hasMore()) {
      if (fields.octet() != SnapshotFormat.RECORD) {
        throw new IndexOutOfBoundsException(snapshot.file() + " has only " + number + " records");
      }
      records.add(Buffer.buffer(fields.octets()));
    }
    block = records;
    first = number;
    offsets.put(first + block.size(), next);
  }
}
