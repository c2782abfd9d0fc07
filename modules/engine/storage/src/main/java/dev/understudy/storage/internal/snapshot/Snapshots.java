package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.internal.format.Checksum;
import dev.understudy.storage.internal.format.FieldReader;
import dev.understudy.storage.internal.format.SnapshotNames;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The snapshots of a store or a journal. The two newest are kept, in case one of them is corrupted.
 */
public final class Snapshots<S> {
  private static final int KEPT = 2;

  private final Disk disk;
  private final StoreRules rules;
  private final int blockBytes;
  private final Supplier<? extends SnapshotTarget<S>> targets;
  private final List<SnapshotFile> whole = new ArrayList<>(); // durable: the files themselves
  private final List<String> damaged = new ArrayList<>();
  private SnapshotReader.Loaded<S> newest;
  private String underWay; // volatile: it counts only when it is done; null when there is none

  /** Loads the newest intact snapshot into a target. Changes nothing on the disk. */
  public Snapshots(
      Disk disk, StoreRules rules, int blockBytes, Supplier<? extends SnapshotTarget<S>> targets) {
    this.disk = disk;
    this.rules = rules;
    this.blockBytes = blockBytes;
    this.targets = targets;
    List<String> names = SnapshotNames.in(disk);
    for (int i = names.size() - 1; i >= 0 && whole.size() < KEPT; i--) {
      try {
        find(names.get(i));
      } catch (DamagedSnapshotException found) {
        damaged.add(found.getMessage());
      }
    }
  }

  private void find(String name) {
    if (newest == null) {
      newest = SnapshotReader.load(disk, name, rules, targets.get());
      whole.add(newest.file());
    } else {
      whole.add(0, SnapshotReader.glance(disk, name, rules));
    }
  }

  /** Returns the snapshots whose first and last blocks are intact, oldest first. */
  public static List<SnapshotFile> glanceAt(Disk disk, List<String> names) {
    List<SnapshotFile> found = new ArrayList<>();
    for (String name : names) {
      try {
        found.add(SnapshotReader.glance(disk, name, StoreRules.KEPT));
      } catch (DamagedSnapshotException passedOver) {
        continue;
      }
    }
    return List.copyOf(found);
  }

  /** The disk with the snapshots and the journal. */
  public Disk disk() {
    return disk;
  }

  /**
   * Returns the snapshot that was loaded, and forgets it. Null if there was none, and from the
   * second call on.
   */
  public SnapshotReader.Loaded<S> takeLoaded() {
    SnapshotReader.Loaded<S> loaded = newest;
    newest = null;
    return loaded;
  }

  /** What is wrong with the snapshots that were not used, a sentence each. */
  public List<String> damaged() {
    return damaged;
  }

  /** The intact snapshots, oldest first; at most two. */
  public List<SnapshotFile> whole() {
    return List.copyOf(whole);
  }

  /** Reads and checks a block of a snapshot, unless a newer one has taken its place. */
  FieldReader block(SnapshotFile snapshot, long offset) {
    String name = snapshot.file();
    if (!whole.contains(snapshot) || name.equals(underWay) || !disk.exists(name)) {
      throw new IllegalStateException("the snapshot " + name + " is no longer on the disk");
    }
    DiskFile file = disk.open(name);
    try {
      return new FieldReader(
          SnapshotBlock.read(file, snapshot.lsn(), offset, new Checksum(), rules));
    } finally {
      file.close();
    }
  }

  /** Writes a snapshot. It is used as soon as the future succeeds. */
  public Future<SnapshotFile> write(SnapshotFile stamp, SnapshotContent content) {
    underWay = stamp.file();
    String name = SnapshotNames.whileWriting(stamp.file());
    disk.delete(name);
    DiskFile file = disk.open(name);
    return new SnapshotWriter(file, stamp, content, rules, blockBytes)
        .run()
        .onComplete(done -> file.close())
        .onFailure(cause -> disk.delete(name))
        .compose(written -> {
          disk.rename(name, stamp.file());
          return disk.syncDirectory().map(written);
        })
        .onComplete(done -> underWay = null)
        .onSuccess(this::add);
  }

  private void add(SnapshotFile written) {
    whole.removeIf(snapshot -> snapshot.file().equals(written.file()));
    whole.add(written);
    while (whole.size() > KEPT) {
      whole.remove(0);
    }
  }

  /** Deletes outdated, damaged and incomplete snapshots. */
  public void deleteOthers() {
    for (String name : SnapshotNames.in(disk)) {
      boolean counts = whole.stream().anyMatch(snapshot -> snapshot.file().equals(name));
      if (!counts && !name.equals(underWay)) {
        disk.delete(name);
      }
    }
  }
}
