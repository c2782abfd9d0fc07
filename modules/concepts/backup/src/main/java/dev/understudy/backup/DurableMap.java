package dev.understudy.backup;

import dev.understudy.cluster.protocol.StoredValues;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Your records in a folder, with backups that can take them back to before a mistake. All of them
 * are also in memory.
 *
 * <p>Any thread may call it, and a verticle gets its answers on its own context. The writes of one
 * thread take effect in the order of their calls, and a read sees every write that has completed. The
 * map works on the context that has opened it, and closes when that verticle or its Vertx ends.
 *
 * <p>The map keeps its newest log, so that an incremental backup to any vault finds the writes since
 * that vault's last backup.
 *
 * @param <V> a record, or any other type that {@link dev.understudy.cluster.ValueCodec} stores
 */
public final class DurableMap<V> {
  /** How much of its newest log a map keeps by default: 256 MiB. */
  public static final long KEPT_LOG_BYTES = 256L << 20;

  /** The limit of a key and the JSON of its value together. */
  public static final int MAX_ENTRY_CHARS = 4_000_000;

  private final MapStore<V> store;

  private DurableMap(MapStore<V> store) {
    this.store = store;
  }

  /**
   * Opens the map in a folder, or creates one if the folder is missing or empty. A simulated Vertx
   * needs {@link SimulatedFolders}.
   *
   * @return fails if the type cannot be stored, or if the folder is open already, has other files, or
   *     is damaged
   */
  public static <V> Future<DurableMap<V>> open(Vertx vertx, Path folder, Class<V> type) {
    return open(vertx, folder, type, KEPT_LOG_BYTES);
  }

  /**
   * Like {@link #open(Vertx, Path, Class)}, with another size of the log.
   *
   * @param keptLogBytes at least this much can be written between two backups without a full one
   */
  public static <V> Future<DurableMap<V>> open(
      Vertx vertx, Path folder, Class<V> type, long keptLogBytes) {
    return Future.succeededFuture(type)
        .map(StoredValues::of) // slow the first time, so not on the event loop
        .compose(values -> MapStore.open(vertx, folder, values, keptLogBytes))
        .map(DurableMap::new);
  }

  /** The value of a key. Fails, and names the key and the field, if it cannot be read as a {@code V}. */
  public Future<Optional<V>> get(String key) {
    return store.get(key);
  }

  /** A copy of all keys and values. Fails like {@link #get}. */
  public Future<SortedMap<String, V>> entries() {
    return store.entries();
  }

  /**
   * Sets a key, and completes when that is durable. After a failed sync of the disk it is unknown
   * whether the write took effect, and all writes fail until the map is opened again.
   */
  public Future<Void> put(String key, V value) {
    return store.put(key, value);
  }

  /** Removes a key if it is there, and completes like {@link #put}. */
  public Future<Void> remove(String key) {
    return store.remove(key);
  }

  /**
   * A time for {@link BackupVault#restore(Path, Instant)} that divides the writes exactly. It includes
   * those that completed before this call, and none that begins after its answer. The clock's own
   * reading cannot do that for writes of the same millisecond.
   */
  public Future<Instant> restorePoint() {
    return store.restorePoint();
  }

  /**
   * Copies all entries while writes continue. It first adds an incremental backup, if the map still has
   * the log for one, so that the times between the backups can be restored too.
   *
   * @return fails with {@link RefusedBackupException} if the vault belongs to another map, or to
   *     another copy of this one. A backup that fails leaves the earlier ones as they were
   */
  public Future<Void> fullBackup(BackupVault vault) {
    return store.backUp(vault, MapBackups::full);
  }

  /**
   * Copies the writes since the vault's last backup.
   *
   * @return fails like {@link #fullBackup}. It also asks for a full backup if the vault has none, or if
   *     the map has dropped some of those writes from its log
   */
  public Future<Void> incrementalBackup(BackupVault vault) {
    return store.backUp(vault, MapBackups::incremental);
  }

  /**
   * Makes a full backup of a restored map that replaces its original. From then on the vault refuses
   * the backups of every other copy. Call it once, and never for a trial restore.
   */
  public Future<Void> takeOver(BackupVault vault) {
    return store.backUp(vault, MapBackups::takeOver);
  }

  /** Finishes the calls that have begun, and releases the folder. Later calls fail. */
  public Future<Void> close() {
    return store.close();
  }
}
