package dev.understudy.storage.internal.wal;

import dev.understudy.storage.Extent;
import dev.understudy.storage.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;

/** Tracks which part of each file of a journal is durable. */
public final class DurableExtents {
  // Volatile, all of it: recovery reads it from the files again.
  private final List<Extent> extents;
  private WriteAheadLog.Base end;
  private long mark;

  /**
   * Begins with what recovery found.
   *
   * @param end the newest record, even if no file contains it any more
   * @param mark the durable mark in that record
   */
  public DurableExtents(WriteAheadLog.Base end, long mark, List<Extent> extents) {
    this.end = end;
    this.mark = mark;
    this.extents = new ArrayList<>(extents);
  }

  /** The newest durable record. */
  public WriteAheadLog.Base end() {
    return end;
  }

  public List<Extent> all() {
    return List.copyOf(extents);
  }

  /** The durable mark in the newest durable record. */
  public long mark() {
    return mark;
  }

  /**
   * Adds pieces that are now durable; the first of them may extend the last known one. {@code
   * newMark} is the durable mark in the last record.
   */
  public void add(List<Extent> flushed, long newMark) {
    mark = newMark;
    for (Extent extent : flushed) {
      int last = extents.size() - 1;
      if (last >= 0 && extents.get(last).file().equals(extent.file())) {
        extents.set(last, extent);
      } else {
        extents.add(extent);
      }
      end = new WriteAheadLog.Base(extent.lastLsn(), extent.checksum());
    }
  }

  public void remove(String file) {
    extents.removeIf(extent -> extent.file().equals(file));
  }
}
