package dev.understudy.store;

import io.vertx.core.Future;
import java.net.URI;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Keeps a store open in this process, and answers the {@link StoreAccess} of others. */
public final class StoreServer implements AutoCloseable {
  /**
   * How a store is served.
   *
   * @param purpose tells a process that finds the folder locked what this one does, in a few words
   * @param snapshotBytes the bytes written between two snapshots; 0 for no snapshots
   * @param acceptsLoss whether to open a store that has lost its newest acknowledged records
   */
  public record Options(String purpose, long snapshotBytes, boolean acceptsLoss) {}

  private final OpenStore store;

  private StoreServer(OpenStore store) {
    this.store = store;
  }

  /**
   * Locks the folder, opens or creates its store, and listens at a free port on loopback.
   *
   * @param notes gets a sentence for each damage that was found and each snapshot that failed
   * @throws StoreException if the folder is in use, or holds something else
   */
  public static StoreServer start(Path data, Options options, Consumer<String> notes)
      throws InterruptedException {
    DataFolder folder =
        DataFolder.takeOrMake(data, options.purpose()).orElseThrow(() -> DataFolder.isTaken(data));
    OpenStore store = OpenStore.in(folder, notes, options.acceptsLoss());
    try {
      store.snapshotEvery(options.snapshotBytes());
      store.listen();
      return new StoreServer(store);
    } catch (RuntimeException | InterruptedException failed) {
      store.close();
      throw failed;
    }
  }

  /** Where it listens. Requests need the token in the folder's {@code endpoint.json}. */
  public URI address() {
    return store.reached().orElseThrow().at("");
  }

  /** A copy of all keys and values. */
  public SortedMap<String, String> content() throws InterruptedException {
    return store.await(() -> Future.succeededFuture(store.store().content()));
  }

  /**
   * Writes the records of a plan, and waits for them.
   *
   * @param isStopped returns true if no further write should begin
   * @param onAcknowledged gets the number of each durable record, on the store's event loop
   */
  public Loaded load(LoadPlan plan, BooleanSupplier isStopped, LongConsumer onAcknowledged)
      throws InterruptedException {
    return store.await(new Load(plan, store, isStopped, onAcknowledged)::run);
  }

  /**
   * The result of a load.
   *
   * @param lastLsn the number of records in the store at the end, including those of others
   */
  public record Loaded(long acknowledged, double seconds, long lastLsn) {}

  /** Cancels the requests in flight, closes the store and releases the folder. */
  @Override
  public void close() {
    store.close();
  }
}
