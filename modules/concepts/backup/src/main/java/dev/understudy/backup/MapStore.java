package dev.understudy.backup;

import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.protocol.StoredValues;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.ExactlyOnceStore.Session;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The {@link DurableStore} of a {@link DurableMap}, from its opening to its close, on one context. */
final class MapStore<V> {
  private static final System.Logger LOG = System.getLogger(DurableMap.class.getName());
  private static final String CLIENT = "map";
  private static final int RECORD_OVERHEAD_BYTES = 64; // roughly; it only times the snapshots

  private final Context context;
  private final Path folder;
  private final StoredValues<V> values;
  private final Clock clock;
  private final DurableStore store;
  private final KeptLog log;
  private final JobQueue jobs = new JobQueue(); // snapshots and backups
  private final Promise<Void> closed = Promise.promise();
  private long sequence;
  private long bytesSinceSnapshot;
  private Future<?> lastWrite = Future.succeededFuture();
  private boolean isClosing;
  private Runnable release; // of the folder, and of the hook that closes the map with its verticle

  private MapStore(
      Context context,
      Path folder,
      StoredValues<V> values,
      Clock clock,
      DurableStore store,
      long keptLogBytes) {
    this.context = context;
    this.folder = folder;
    this.values = values;
    this.clock = clock;
    this.store = store;
    log = new KeptLog(store, keptLogBytes);
    bytesSinceSnapshot = log.bytesSinceSnapshot();
    Session session = store.sessions().get(CLIENT);
    sequence = session == null ? 0 : session.lastSequence(); // a used number would write nothing
  }

  static <V> Future<MapStore<V>> open(
      Vertx vertx, Path folder, StoredValues<V> values, long keptLogBytes) {
    Context context = vertx.getOrCreateContext();
    return JobQueue.run(context, () -> {
      DurableStore.Options options = KeptLog.options(keptLogBytes);
      Folders folders = Folders.of(vertx);
      Disk disk = folders.disk(Objects.requireNonNull(folder, "the folder of the map is null"));
      checkNoOtherFiles(disk, folder);
      Runnable unlock = folders
          .lock(folder)
          .orElseThrow(() -> new IllegalStateException(folder + " is open already, in this process"
              + " or another: share that map, or close it first"));
      byte[] idIfNew = new byte[16];
      folders.random().nextBytes(idIfNew);
      return DurableStore.open(disk, options, folders.clock(), HexFormat.of().formatHex(idIfNew))
          .onFailure(_ -> unlock.run())
          .map(
              store -> new MapStore<>(context, folder, values, folders.clock(), store, keptLogBytes)
                  .started(unlock));
    });
  }

  private static void checkNoOtherFiles(Disk disk, Path folder) {
    if (disk.exists(DurableStore.SYSTEM_FILE)) {
      return;
    }
    for (String name : disk.list()) {
      if (!name.equals(RealFolders.LOCK) && !name.startsWith(DurableStore.SYSTEM_FILE)) {
        throw new IllegalArgumentException(("%s has the file %s, but not the %s of a map: choose an"
                + " empty folder, or restore a backup into one")
            .formatted(folder, name, DurableStore.SYSTEM_FILE));
      }
    }
  }

  private MapStore<V> started(Runnable unlock) {
    for (String damage : store.report().damagedSnapshots()) {
      LOG.log(System.Logger.Level.WARNING, folder + " has opened without the snapshot " + damage);
    }
    Runnable forget = CallingVerticle.atEnd(context, this::close);
    release = () -> {
      forget.run();
      unlock.run();
    };
    return this;
  }

  Future<Optional<V>> get(String key) {
    return call(() -> Future.succeededFuture(
        Optional.ofNullable(store.get(checked(key))).map(text -> values.decode(key, text))));
  }

  Future<SortedMap<String, V>> entries() {
    return call(() -> {
      SortedMap<String, V> entries = new TreeMap<>();
      store.content().forEach((key, text) -> entries.put(key, values.decode(key, text)));
      return Future.succeededFuture(entries);
    });
  }

  /** Encodes on the caller's thread, which may change the value afterwards. */
  Future<Void> put(String key, V value) {
    return Future.succeededFuture()
        .map(_ -> new Command.Put(checked(key), values.encode(value)))
        .compose(put -> call(() -> write(put)));
  }

  Future<Void> remove(String key) {
    return call(() -> write(new Command.Delete(checked(key))));
  }

  Future<Instant> restorePoint() {
    return call(() -> {
      Instant last = store.lastTime();
      return clock.millis() > last.toEpochMilli()
          ? Future.succeededFuture(last)
          : context.owner().timer(2).map(last); // the next write must have a later millisecond
    });
  }

  Future<Void> backUp(BackupVault vault, Function<MapBackups, Future<Link>> kind) {
    Function<BackupTarget, Future<Link>> backup =
        target -> kind.apply(new MapBackups(store, log, target, clock));
    return call(() -> jobs.add(context, () -> vault.inTurn(context, backup)).mapEmpty());
  }

  Future<Void> close() {
    CallingVerticle.runOn(context, () -> {
      if (!isClosing) {
        isClosing = true;
        lastWrite.transform(_ -> jobs.add(context, this::closeFiles)).onComplete(closed);
      }
    });
    return JobQueue.toCaller(closed.future());
  }

  private Future<Void> closeFiles() {
    try {
      store.close();
    } finally {
      release.run();
    }
    return Future.succeededFuture();
  }

  private <T> Future<T> call(Supplier<Future<T>> work) {
    return JobQueue.run(context, () -> {
      if (isClosing) {
        throw new IllegalStateException("the map in " + folder + " is closed, by close() or by the"
            + " end of the verticle that opened it: open it again");
      }
      return work.get();
    });
  }

  private Future<Void> write(Command command) {
    if (command.length() > DurableMap.MAX_ENTRY_CHARS) {
      throw new IllegalArgumentException(
          "the entry '%.80s' has %s characters as JSON, and the limit is %s: split the value"
              .formatted(command.key(), command.length(), DurableMap.MAX_ENTRY_CHARS));
    }
    Future<Void> written = store.execute(CLIENT, ++sequence, command).mapEmpty();
    if (!written.failed()) {
      lastWrite = written;
      snapshotIfDue(command.length() + RECORD_OVERHEAD_BYTES);
    }
    return written;
  }

  private void snapshotIfDue(int bytes) {
    bytesSinceSnapshot += bytes;
    if (bytesSinceSnapshot >= log.bytesBetweenSnapshots()) {
      bytesSinceSnapshot = 0;
      Future<?> covered = lastWrite;
      jobs.add(context, () -> covered.compose(_ -> log.snapshot()))
          .onFailure(cause -> LOG.log(
              System.Logger.Level.WARNING,
              "no snapshot of " + folder + ", so its log grows until the next one",
              cause));
    }
  }

  private static String checked(String key) {
    if (key == null) {
      throw new IllegalArgumentException("a key is a string, but this one is null");
    }
    return key;
  }
}
