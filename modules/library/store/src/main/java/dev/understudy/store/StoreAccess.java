package dev.understudy.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends requests to a store, one at a time. If no other process has locked its folder, the store is
 * opened here for each request; otherwise the request goes to that process. The answers are the
 * same in both cases: the objects that {@code --json} prints, or a {@link StoreException}.
 */
public final class StoreAccess {
  /** The longest value, in bytes of UTF-8. */
  public static final int MOST_VALUE_BYTES = 1 << 20;

  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long LOOK_AGAIN_MILLIS = 50;

  /** What a request needs of the folder. */
  private enum Need {
    FILES,
    STORE,
    STORE_OR_NEW
  }

  private final Path data;
  private final String purpose;
  private final Consumer<String> notes;
  private volatile Runnable stop = () -> {};
  private volatile boolean isCancelled;

  /**
   * Prepares requests to the store in this folder.
   *
   * @param purpose tells a process that finds the folder locked what this one does, in a few words
   * @param notes gets a sentence for each damage that was found when the store was opened
   */
  public StoreAccess(Path data, String purpose, Consumer<String> notes) {
    this.data = data;
    this.purpose = purpose;
    this.notes = notes;
  }

  /** Writes a value durably. Creates the store if necessary. */
  public ObjectNode put(String key, String value) throws InterruptedException {
    StoreVerbs.check(key, value);
    return ask(Need.STORE_OR_NEW, StoreVerbs.PUT, body("key", key).put("value", value), line -> {});
  }

  /** Reads a key. The field {@code value} of the answer is null if it is missing. */
  public ObjectNode get(String key) throws InterruptedException {
    return ask(Need.STORE, StoreVerbs.GET, body("key", key), line -> {});
  }

  /** Makes a backup. Its progress has the fields {@code what}, {@code bytes} and {@code total}. */
  public ObjectNode backUp(BackupRequest request, Consumer<JsonNode> progress)
      throws InterruptedException {
    Need need = request.tables().isEmpty() ? Need.FILES : Need.STORE;
    return ask(need, StoreVerbs.BACKUP, request.json(), progress);
  }

  /** Puts the rows with these keys back from a dump; all rows if there are no keys. */
  public ObjectNode restoreRows(Path backups, String dump, List<String> keys)
      throws InterruptedException {
    ObjectNode body =
        body("from", backups.toAbsolutePath().normalize().toString()).put("dump", dump);
    keys.forEach(body.putArray("keys")::add);
    return ask(Need.STORE, StoreVerbs.RESTORE_ROWS, body, line -> {});
  }

  /** Undoes a backup in flight, which then fails, as later requests do. Any thread may call this. */
  public void cancel() {
    isCancelled = true;
    stop.run();
  }

  /** A process that has the lock but does not listen may be starting or ending, so this retries. */
  private ObjectNode ask(Need need, String verb, ObjectNode body, Consumer<JsonNode> progress)
      throws InterruptedException {
    long began = System.nanoTime();
    while (!isCancelled && System.nanoTime() - began < PATIENCE_NANOS) {
      Optional<DataFolder> mine = need == Need.STORE_OR_NEW
          ? DataFolder.takeOrMake(data, purpose)
          : DataFolder.take(data, purpose);
      if (mine.isPresent()) {
        try (HeldStore store =
            need == Need.FILES ? new ClosedStore(mine.get()) : OpenStore.in(mine.get(), notes)) {
          return store.await(() -> store.verbs().get(verb).answer(body, new Here(progress)));
        } catch (RuntimeException failure) {
          throw StoreException.of(failure).orElseThrow(() -> failure);
        }
      }
      Optional<StoreClient> there = EndpointFile.read(data).map(StoreClient::new);
      try {
        if (there.isPresent()) {
          stop = there.get()::cancel;
          return (ObjectNode) there.get().follow(verb, body, progress);
        }
      } catch (StoreClient.Unreachable gone) {
        stop = () -> {};
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
    }
    throw isCancelled
        ? StoreException.refused("the request was cancelled")
        : DataFolder.isTaken(data);
  }

  private static ObjectNode body(String name, String value) {
    return JsonNodeFactory.instance.objectNode().put(name, value);
  }

  /** The asker of a request in this process. */
  private final class Here implements StoreEndpoint.Asker {
    private final Consumer<JsonNode> progress;

    Here(Consumer<JsonNode> progress) {
      this.progress = progress;
    }

    @Override
    public void progress(ObjectNode line) {
      progress.accept(line);
    }

    @Override
    public void whenGone(Runnable toStop) {
      stop = toStop;
      if (isCancelled) {
        toStop.run();
      }
    }
  }
}
