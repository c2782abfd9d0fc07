package dev.understudy.storage;

import dev.understudy.storage.internal.disk.FileNames;
import dev.understudy.storage.internal.disk.SimulatedHandle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A disk in memory that distinguishes durable data from written data, and loses the latter in a
 * {@link #crash()}. It survives the crash of its node, like a real disk: the restarted node opens
 * its files on the same object.
 *
 * <p>File handles become invalid in a crash. Their appends, reads and truncations throw {@link
 * IllegalStateException}, their syncs fail with it, and syncs that were under way never complete.
 *
 * <p>By default a crash keeps the order of the changes to each file, and of those to the directory.
 * Real file systems need not, and after {@link #reorderUnsynced} this disk does not either.
 *
 * <p>After a failed sync, the affected data stays visible but is never written. A later sync
 * through a new handle succeeds without writing it, as on Linux, unless {@link DiskFile#rewrite}
 * came first. After a failed sync of the directory, all its syncs fail until the next crash.
 *
 * <p>A disk belongs to one node and is used from that node's event loop. The methods that cause
 * faults can be called from any thread. No future is completed while the lock is held.
 */
public final class SimulatedDisk implements Disk {

  /** A creation, rename or delete, with the names that it affects. */
  private record NameChange(List<String> names, Consumer<Map<String, SimulatedContent>> effect)
      implements UnsyncedChanges.Change<TreeMap<String, SimulatedContent>> {
    @Override
    public void applyTo(TreeMap<String, SimulatedContent> files) {
      effect.accept(files);
    }
  }

  private final RandomGenerator random;
  private final SyncDelay delay;
  // Volatile, because names, like bytes, first live in the page cache.
  private final TreeMap<String, SimulatedContent> visible = new TreeMap<>();
  // Durable, because a completed sync of the directory put them there.
  private final TreeMap<String, SimulatedContent> durable = new TreeMap<>();
  private final UnsyncedChanges<TreeMap<String, SimulatedContent>> unsynced =
      new UnsyncedChanges<>(durable);
  private SimulatedHandle directory = new SimulatedHandle("the directory", 0);
  private UnsyncedLoss loss = UnsyncedLoss.ALL;
  private int sectorBytes; // 0 while crashes keep the order
  private long capacity = Long.MAX_VALUE;
  private boolean nextSyncFails;
  private long syncs;
  private long spared; // the syncs up to this one do not fail any more

  /**
   * Creates a disk whose syncs complete immediately; {@code random} decides what a torn write
   * leaves.
   */
  public SimulatedDisk(RandomGenerator random) {
    this(random, SyncDelay.none());
  }

  /** Creates a disk whose syncs take as long as {@code delay} says. */
  public SimulatedDisk(RandomGenerator random, SyncDelay delay) {
    this.random = random;
    this.delay = delay;
  }

  @Override
  public synchronized List<String> list() {
    return List.copyOf(visible.keySet());
  }

  @Override
  public synchronized DiskFile open(String name) {
    SimulatedContent content = visible.get(FileNames.checked(name));
    if (content == null) {
      SimulatedContent created = new SimulatedContent();
      change(List.of(name), names -> names.put(name, created));
      content = created;
    }
    return new SimulatedFile(this, content, new SimulatedHandle(name, directory.incarnation()));
  }

  @Override
  public synchronized boolean exists(String name) {
    return visible.containsKey(FileNames.checked(name));
  }

  @Override
  public synchronized void delete(String name) {
    if (exists(name)) {
      change(List.of(name), names -> names.remove(name));
    }
  }

  @Override
  public synchronized void rename(String from, String to) {
    FileNames.checked(to);
    SimulatedContent content = content(from);
    change(List.of(from, to), names -> {
      names.remove(from, content);
      names.put(to, content);
    });
  }

  @Override
  public Future<Void> syncDirectory() {
    SimulatedHandle opened;
    synchronized (this) {
      opened = directory;
    }
    return sync(opened, unsynced);
  }

  /** Sets what later crashes do to unsynced changes. The default is {@link UnsyncedLoss#ALL}. */
  public synchronized void unsyncedLoss(UnsyncedLoss newLoss) {
    loss = newLoss;
  }

  /**
   * Sets the loss to {@link UnsyncedLoss#TORN}, and from now on lets that loss keep a later change
   * without an earlier one (Pillai et al., "All File Systems Are Not Created Equal", 2014). Synced
   * data stays, and the other losses keep their meaning.
   *
   * <ul>
   *   <li>The sectors and the length of a file reach the disk independently. A sector that does not
   *       has its old bytes, or zeros if it is new.
   *   <li>Creations, renames and deletes reach the disk independently, unless they share a name. A
   *       rename stays atomic.
   * </ul>
   *
   * <p>For each file and for the directory, half of these crashes still keep the order.
   *
   * @param sectorBytes the unit of writing: 512 or 4096 on a real disk, less to test small files
   * @throws IllegalArgumentException if it is less than 1
   */
  public synchronized void reorderUnsynced(int sectorBytes) {
    if (sectorBytes < 1) {
      throw new IllegalArgumentException(
          "sectorBytes is " + sectorBytes + "; choose 1 or more, such as 512");
    }
    this.sectorBytes = sectorBytes;
    loss = UnsyncedLoss.TORN;
  }

  /**
   * Simulates a power failure. Unsynced changes are lost as {@link #unsyncedLoss} says, all handles
   * become invalid, and syncs that are under way never complete.
   */
  public synchronized void crash() {
    directory = new SimulatedHandle(directory.name(), directory.incarnation() + 1);
    if (drawsReordering()) {
      reorderNames();
    }
    unsynced.crash(loss, random);
    visible.clear();
    visible.putAll(durable);
    for (SimulatedContent content : visible.values()) {
      if (drawsReordering()) {
        content.reorder(sectorBytes, random);
      }
      content.crash(loss, random);
    }
  }

  /**
   * Fails the next sync of a file or of the directory, with the effects that the class describes.
   */
  public synchronized void failNextSync() {
    nextSyncFails = true;
  }

  /**
   * Cancels {@link #failNextSync()}, even if that sync is already under way, unless it has failed.
   */
  public synchronized void spareNextSync() {
    nextSyncFails = false;
    spared = syncs;
  }

  /** The number of durable bytes in all files: what a crash can leave, and bit rot can hit. */
  public synchronized long durableBytes() {
    return visible.values().stream().mapToLong(SimulatedContent::durableBytes).sum();
  }

  /**
   * Flips one bit of one durable byte (bit rot), each with the same probability.
   *
   * @throws IllegalArgumentException if no byte is durable
   */
  public synchronized void rot(RandomGenerator chance) {
    long durableBytes = durableBytes();
    if (durableBytes == 0) {
      throw new IllegalArgumentException("no byte of this disk is durable, so none could rot");
    }
    long left = chance.nextLong(durableBytes);
    for (String name : list()) {
      int size = visible.get(name).durableBytes();
      if (left < size) {
        corrupt(name, left, 1 << chance.nextInt(Byte.SIZE));
        return;
      }
      left -= size;
    }
  }

  /**
   * Flips the bits of {@code bitmask} in one durable byte (bit rot).
   *
   * @throws IllegalArgumentException if there is no such file or no such durable byte
   */
  public synchronized void corrupt(String name, long offset, int bitmask) {
    SimulatedContent content = content(name);
    if (offset < 0 || offset >= content.durableBytes()) {
      throw new IllegalArgumentException(
          "%s has %d durable bytes, so none at offset %d that could rot"
              .formatted(name, content.durable.size(), offset));
    }
    content.durable.flip((int) offset, bitmask);
    content.visible.flip((int) offset, bitmask);
  }

  /** Limits the total size of all files. A greater limit ends a shortage. */
  public synchronized void full(long bytes) {
    capacity = bytes;
  }

  /** The number of syncs, of files and of the directory, that were requested so far. */
  public synchronized long syncs() {
    return syncs;
  }

  synchronized boolean isOver(SimulatedHandle handle) {
    return handle.incarnation() != directory.incarnation();
  }

  /** The total size of all files in bytes, durable or not. */
  public synchronized long used() {
    return visible.values().stream()
        .mapToLong(content -> content.visible.size())
        .sum();
  }

  synchronized void checkRoom(String name, long bytes) {
    if (capacity != Long.MAX_VALUE && used() + bytes > capacity) {
      throw new DiskFullException(name, bytes, null);
    }
  }

  Future<Void> sync(SimulatedHandle handle, UnsyncedChanges<?> changes) {
    long upTo;
    long number;
    boolean fails;
    synchronized (this) {
      upTo = changes.newest();
      fails = nextSyncFails;
      nextSyncFails = false;
      number = ++syncs;
    }
    Promise<Void> promise = Promise.promise();
    delay
        .elapsed()
        .onSuccess(
            waited -> finishSync(handle, changes, upTo, fails && number > spared(), promise));
    return promise.future();
  }

  private synchronized long spared() {
    return spared;
  }

  private void finishSync(
      SimulatedHandle handle,
      UnsyncedChanges<?> changes,
      long upTo,
      boolean fails,
      Promise<Void> promise) {
    SyncFailedException failure;
    synchronized (this) {
      if (isOver(handle)) {
        return; // the crash has decided about the changes, and the caller is gone
      }
      if (fails) {
        handle.syncFailed();
        changes.forget(upTo);
      } else if (handle.failure() == null) {
        changes.settle(upTo);
      }
      failure = handle.failure();
    }
    if (failure == null) {
      promise.complete();
    } else {
      promise.fail(failure);
    }
  }

  private SimulatedContent content(String name) {
    SimulatedContent content = visible.get(FileNames.checked(name));
    if (content == null) {
      throw new IllegalArgumentException(
          "no file " + name + " on this disk; there are " + visible.keySet());
    }
    return content;
  }

  private boolean drawsReordering() {
    return sectorBytes > 0 && loss == UnsyncedLoss.TORN && random.nextBoolean();
  }

  /** A change is lost with an earlier one of the same name, or it could replace a synced file. */
  private void reorderNames() {
    TreeSet<String> stale = new TreeSet<>();
    for (UnsyncedChanges.Change<TreeMap<String, SimulatedContent>> change : unsynced.takeAll()) {
      List<String> names = ((NameChange) change).names();
      if (Collections.disjoint(stale, names) && random.nextBoolean()) {
        change.applyTo(durable);
      } else {
        stale.addAll(names);
      }
    }
  }

  private void change(List<String> names, Consumer<Map<String, SimulatedContent>> effect) {
    NameChange change = new NameChange(names, effect);
    unsynced.add(change);
    change.applyTo(visible);
  }
}
