package dev.understudy.fencing;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.protocol.StoredValues;
import dev.understudy.fencing.StorageMessage.Refused;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One value of your own in a {@link FencedStorage}, which only the writer with the highest fencing token
 * can replace. A token is that of a {@link LeaseHolder}, or the term of a leader.
 *
 * <p>Any thread may use it, and no call waits. It is a client of the cluster, and ends with the verticle
 * that has made it, so make one and keep it. Without an answer in ten seconds, a future fails with a {@link
 * TimeoutException}, and a write may have happened or not.
 *
 * @param <T> any type that a {@code ValueCodec} stores
 */
public final class FencedValue<T> {
  private final String storage;
  private final StoredValues<T> values;
  private final Caller caller;
  private final AtomicLong versions = new AtomicLong();

  private FencedValue(Cluster cluster, String storage, Class<T> type) {
    this.storage = storage;
    values = StoredValues.of(type);
    caller = new Caller(cluster, storage);
  }

  /**
   * The value in the storage with this name.
   *
   * @throws IllegalArgumentException if the type cannot be stored; the message names the field
   */
  public static <T> FencedValue<T> at(Cluster cluster, String storage, Class<T> type) {
    return new FencedValue<>(cluster, storage, type);
  }

  /**
   * Replaces the value, and completes when that is durable. Fails with a {@link StaleTokenException} if
   * the storage has seen a higher token. Of two writes with one token, the later call wins.
   */
  public Future<Void> put(long token, T value) {
    String json;
    try {
      json = values.encode(value);
    } catch (IllegalArgumentException unwritable) {
      return Future.failedFuture(unwritable);
    }
    return caller
        .put(token, versions.incrementAndGet(), json)
        .compose(answer -> answer instanceof Refused(long highest)
            ? Future.failedFuture(new StaleTokenException(token, highest))
            : Future.succeededFuture());
  }

  /** The value; empty before the first write. Fails, and names the field, if it is not of this type. */
  public Future<Optional<T>> get() {
    return caller
        .get()
        .map(value -> Optional.of(value.json())
            .filter(json -> !json.isEmpty())
            .map(json -> values.decode(storage, json)));
  }
}
