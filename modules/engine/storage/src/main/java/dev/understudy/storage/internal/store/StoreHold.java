package dev.understudy.storage.internal.store;

import dev.understudy.storage.Disk;
import dev.understudy.storage.Extent;
import dev.understudy.storage.Hold;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.WriteAheadLog;
import java.time.Instant;
import java.util.List;

/** The files of a store at the moment of the hold. */
public final class StoreHold implements Hold {
  private final Disk disk;
  private final String system;
  private final WriteAheadLog.Base last;
  private final Instant time;
  private final List<SnapshotFile> snapshots;
  private final List<Extent> extents;
  private final Runnable release;
  private boolean isClosed; // volatile, because the files are only held by a store that runs

  public StoreHold(
      Disk disk,
      String system,
      WriteAheadLog.Base last,
      Instant time,
      List<SnapshotFile> snapshots,
      List<Extent> extents,
      Runnable release) {
    this.disk = disk;
    this.system = system;
    this.last = last;
    this.time = time;
    this.snapshots = snapshots;
    this.extents = List.copyOf(extents);
    this.release = release;
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public String system() {
    return system;
  }

  @Override
  public long lsn() {
    return last.lsn();
  }

  @Override
  public int checksum() {
    return last.checksum();
  }

  @Override
  public Instant time() {
    return time;
  }

  @Override
  public List<SnapshotFile> snapshots() {
    return snapshots;
  }

  @Override
  public List<Extent> extents() {
    return extents;
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      release.run();
    }
  }
}
