package dev.understudy.backup.suite;

import static dev.understudy.backup.internal.RememberedStore.result;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The backups of a store, its state at the time of each, and ways to damage them. */
final class Vault {
  /** The chain of {@link #TIP} consists of the links 1, 3 and 5. */
  static final String ROOT = "000001-full";

  static final String MIDDLE = "000003-incremental";
  static final String TIP = "000005-incremental";
  static final String FIRST_LOG = "000002-log";
  static final String LATER_LOG = "000004-log";
  static final String OTHER_ROOT = "000006-full";

  final BackupTarget target;
  private final SimulatedDisk disk;
  private final RememberedStore store;
  private final Map<String, Long> records = new TreeMap<>(); // by link, the number of commits in it

  private Vault(long seed, String system) {
    disk = new SimulatedDisk(new Random(seed));
    target = DirectoryTarget.on(disk, "the vault");
    store = new RememberedStore(seed, system, new SimulatedDisk(new Random(~seed)));
    Backups backups = Backups.of(target, store.clock);
    made(result(backups.full(store.write(9).snapshot().write(3).store)));
    made(result(backups.log(store.write(2).store)));
    made(result(backups.incremental(store.write(4).store)));
    made(result(backups.log(store.write(1).store)));
    made(result(backups.incremental(store.write(5).store)));
    made(result(backups.full(store.write(2).snapshot().write(2).store)));
    made(result(backups.incremental(store.write(3).store)));
  }

  /** The vault of a seed, noted in the trace. */
  static Vault of(TracedDisk trace) {
    Vault vault = new Vault(trace.random().nextLong(), RememberedStore.SYSTEM);
    trace.note("the vault contains " + String.join(", ", vault.ids()));
    return vault;
  }

  private void made(Link link) {
    records.put(link.id(), (long) store.last());
  }

  /** All links, oldest first. */
  List<String> ids() {
    return List.copyOf(records.keySet());
  }

  /** The hash of the store when a link was made. */
  long hashAt(String id) {
    return store.hashAt(records.get(id));
  }

  /** The number of commits when a link was made. */
  long recordsAt(String id) {
    return records.get(id);
  }

  /** The files of a link, including its manifest. */
  List<String> filesOf(String id) {
    return disk.list().stream().filter(name -> name.startsWith(id + ".")).toList();
  }

  long sizeOf(String file) {
    return content(file).length();
  }

  void remove(String file) {
    disk.delete(file);
  }

  void flip(String file, long bit) {
    disk.corrupt(file, bit / Byte.SIZE, 1 << (int) (bit % Byte.SIZE));
  }

  void cut(String file) {
    Buffer bytes = content(file);
    put(file, bytes.getBuffer(0, bytes.length() - 1));
  }

  void grow(String file) {
    put(file, content(file).appendByte((byte) 0));
  }

  void swap(String file, String other) {
    Buffer first = content(file);
    put(file, content(other));
    put(other, first);
  }

  /** Replaces a link by that of another store with the same id, and returns that store's id. */
  String replaceByForeign(String id) {
    String system = "f".repeat(32);
    Vault other = new Vault(store.hashAt(store.last()), system);
    filesOf(id).forEach(disk::delete);
    other.filesOf(id).forEach(file -> put(file, other.content(file)));
    return system;
  }

  /** Adds a link, after a bit has flipped on the disk of the store in one of its new records. */
  Link linkAfterDamage(boolean isLast) {
    store.write(1);
    String segment = newestSegment();
    long damaged = store.disk.open(segment).size() - 1; // in the payload of that record
    store.write(isLast ? 0 : 3);
    store.disk.corrupt(segment, damaged, 1);
    return result(Backups.of(target, store.clock).incremental(store.store));
  }

  private String newestSegment() {
    List<String> segments =
        store.disk.list().stream().filter(name -> name.startsWith("wal-")).toList();
    return segments.get(segments.size() - 1);
  }

  private Buffer content(String name) {
    DiskFile file = disk.open(name);
    Buffer bytes = file.read(0, (int) file.size());
    file.close();
    return bytes;
  }

  private void put(String name, Buffer bytes) {
    disk.delete(name);
    DiskFile file = disk.open(name);
    file.append(bytes);
    result(file.sync());
    result(disk.syncDirectory());
    file.close();
  }
}
