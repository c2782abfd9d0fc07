package dev.understudy.store;

import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.storage.Hold;
import dev.understudy.storage.RealDisk;
import dev.understudy.storage.SnapshotFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A store that this process has open, with its folder, its event loop and possibly an endpoint. */
final class OpenStore implements HeldStore, BackupVerb.Source {
  private static final int SYSTEM_BYTES = 16;

  private final DataFolder folder;
  private final Consumer<String> notes;
  private final StoreLoop loop;
  private final DurableStore store;
  private final Map<String, Long> sequences = new TreeMap<>();
  private final Map<String, StoreEndpoint.Verb> verbs;
  private StoreEndpoint endpoint;
  private long snapshotBytes; // between two snapshots; 0 for none
  private long bytesSince;
  private Future<SnapshotFile> snapshot; // null unless one is under way

  private OpenStore(DataFolder folder, Consumer<String> notes, StoreLoop loop, DurableStore store) {
    this.folder = folder;
    this.notes = notes;
    this.loop = loop;
    this.store = store;
    for (Map.Entry<String, Session> session : store.sessions().entrySet()) {
      sequences.put(session.getKey(), session.getValue().lastSequence());
    }
    this.verbs = new StoreVerbs(this).all();
  }

  /**
   * Opens or creates the store of a folder, which is released when the store is closed. Reports any
   * damage that was found.
   */
  static OpenStore in(DataFolder folder, Consumer<String> notes) throws InterruptedException {
    return in(folder, notes, false);
  }

  /**
   * The same. With {@code acceptsLoss} it also opens a store that has lost its newest acknowledged
   * records.
   */
  static OpenStore in(DataFolder folder, Consumer<String> notes, boolean acceptsLoss)
      throws InterruptedException {
    StoreLoop loop = new StoreLoop();
    try {
      RealDisk disk = new RealDisk(loop.vertx(), folder.path());
      DurableStore.Options options = DurableStore.Options.defaults();
      OpenStore opened = loop.await(() -> (acceptsLoss
              ? DurableStore.openWithoutItsEnd(disk, options, Clock.systemUTC(), newSystem())
              : DurableStore.open(disk, options, Clock.systemUTC(), newSystem()))
          .map(store -> new OpenStore(folder, notes, loop, store)));
      if (!opened.store.report().isClean()) {
        opened.store.report().sentences().forEach(notes);
      }
      return opened;
    } catch (Throwable failure) {
      loop.close();
      folder.close();
      throw failure;
    }
  }

  /** Takes a snapshot each time this number of bytes was written; never if it is 0. */
  void snapshotEvery(long bytes) throws InterruptedException {
    loop.await(() -> {
      snapshotBytes = bytes;
      return Future.succeededFuture();
    });
  }

  /** Opens an endpoint for other processes, until the store is closed. */
  void listen() throws InterruptedException {
    endpoint = loop.await(() -> StoreEndpoint.open(loop.vertx(), verbs));
    try {
      endpoint.reached().write(folder.path());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The endpoint; empty if there is none. */
  Optional<EndpointFile> reached() {
    return Optional.ofNullable(endpoint).map(StoreEndpoint::reached);
  }

  @Override
  public <T> T await(Supplier<Future<T>> work) throws InterruptedException {
    return loop.await(work);
  }

  @Override
  public Hold hold() {
    return store.hold();
  }

  @Override
  public Future<Void> backedUpTo(long lsn) {
    return store.backedUpTo(lsn);
  }

  @Override
  public Map<String, StoreEndpoint.Verb> verbs() {
    return verbs;
  }

  /** Sets a value, and completes when this is durable. Call it on the store's event loop. */
  Future<Void> put(String client, String key, String value) {
    long sequence = sequences.merge(client, 1L, Long::sum);
    snapshotIfDue(key.length() + value.length());
    return store.execute(client, sequence, new Command.Put(key, value)).mapEmpty();
  }

  private void snapshotIfDue(long bytes) {
    bytesSince += bytes;
    if (snapshotBytes > 0 && bytesSince >= snapshotBytes && snapshot == null) {
      bytesSince = 0;
      snapshot = store
          .snapshot()
          .onFailure(failure -> notes.accept("no snapshot: " + failure.getMessage()))
          .onComplete(done -> snapshot = null);
    }
  }

  @Override
  public DurableStore store() {
    return store;
  }

  @Override
  public Path folder() {
    return folder.path();
  }

  @Override
  public Vertx vertx() {
    return loop.vertx();
  }

  /** Closes the endpoint and the store, and releases the folder. */
  @Override
  public void close() {
    try {
      if (endpoint != null) {
        EndpointFile.delete(folder.path());
        loop.await(endpoint::close);
      }
      loop.await(() -> snapshot == null ? Future.succeededFuture() : snapshot.otherwiseEmpty());
      loop.await(() -> {
        store.close();
        return Future.succeededFuture();
      });
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
    } finally {
      loop.close();
      folder.close();
    }
  }

  private static String newSystem() {
    byte[] system = new byte[SYSTEM_BYTES];
    new SecureRandom().nextBytes(system);
    return HexFormat.of().formatHex(system);
  }
}
