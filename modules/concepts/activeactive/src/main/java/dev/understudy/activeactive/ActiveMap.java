package dev.understudy.activeactive;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A map that every member reads and writes without asking the others: a handle on one member's {@link
 * ActiveActiveNode}. A write replaces the values that its member has. Writes that have not seen each
 * other are kept as siblings, or only the last one is kept.
 *
 * <p>Any thread may use a handle. A write completes when it is on this member's disk. While the member
 * is down, calls fail; the handle and its listeners work again when it has restarted. A listener runs
 * on the context of the verticle that has added it, and ends with it. Without a verticle it runs on the
 * member's event loop, and must not block.
 *
 * <p>A field that an old value lacks gets its default. A value with an unknown field, or of another
 * type, fails each call for its key but {@link #remove}, and a listener skips it with a warning.
 *
 * @param <V> any type that {@link dev.understudy.cluster.ValueCodec} stores
 */
public final class ActiveMap<V> {
  /** With either strategy a write replaces all that it has seen, so no wrong clock need be refused. */
  private static final Duration ANY_OFFSET = ChronoUnit.MILLENNIA.getDuration();

  private final MemberKeys<V> keys;

  private ActiveMap(MemberKeys<V> keys) {
    this.keys = keys;
  }

  /**
   * The node of a member that keeps concurrent writes as siblings, as in {@code
   * cluster.start(ActiveMap::member, "athens", "cyrene")}.
   */
  public static Node member() {
    return new ActiveActiveNode(new ConflictStrategy.Siblings(), ANY_OFFSET);
  }

  /**
   * The node of a member that keeps only the last of concurrent writes, by the hybrid clock. It accepts
   * any time. To refuse a clock that is far ahead, start an {@link ActiveActiveNode} with your limit.
   */
  public static Node lastWriterWins() {
    return new ActiveActiveNode(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK, ANY_OFFSET);
  }

  /**
   * The map at this member. Throws an {@link IllegalArgumentException} if this process has no such
   * member, if that is no {@link ActiveActiveNode}, or if the type cannot be stored.
   */
  public static <V> ActiveMap<V> at(Cluster cluster, String member, Class<V> type) {
    return new ActiveMap<>(new MemberKeys<>(cluster, member, type));
  }

  /** The value of a key. It fails if the key has several: where that can be, call {@link #siblings}. */
  public Future<Optional<V>> get(String key) {
    return keys.read(key).map(values -> single(key, values));
  }

  /** The values of a key: none, one, or several after concurrent writes. */
  public Future<List<V>> siblings(String key) {
    return keys.read(key);
  }

  /** The {@link #siblings} of all keys that have a value, sorted by key. It decodes the whole map. */
  public Future<Map<String, List<V>>> entries() {
    return keys.readAll();
  }

  /**
   * Sets the value of a key. It fails, and changes nothing, if the key has several values: the caller
   * may not have seen them all. To write a value that depends on the present ones, call {@link #update}.
   */
  public Future<Void> put(String key, V value) {
    return keys.put(key, value, values -> single(key, values));
  }

  /**
   * Replaces the {@link #siblings} of a key with what a function makes of them, and returns that. No
   * other write comes between the two.
   *
   * @param change runs on the member's event loop. If it throws, the call fails and changes nothing
   */
  public Future<V> update(String key, Function<? super List<V>, ? extends V> change) {
    return keys.update(key, change);
  }

  /** Removes the values of a key that this member has. With siblings, a concurrent write stays. */
  public Future<Void> remove(String key) {
    return keys.remove(key);
  }

  /**
   * Tells a listener the {@link #siblings} of a key, and then each change once it is durable. Several
   * changes may come as one.
   */
  public void onChange(String key, Consumer<? super List<V>> listener) {
    keys.onChange(key, listener);
  }

  /**
   * The first {@link #siblings} of a key for which the condition holds. It waits through restarts, and
   * fails if a value cannot be read or the cluster closes.
   */
  public Future<List<V>> when(String key, Predicate<? super List<V>> condition) {
    return keys.when(key, condition);
  }

  private static <V> Optional<V> single(String key, List<V> values) {
    if (values.size() > 1) {
      throw new IllegalStateException(
          "'" + key + "' has " + values.size() + " values from"
              + " concurrent writes: read them with siblings(key), or merge them with update(key, change)");
    }
    return values.stream().findFirst();
  }
}
