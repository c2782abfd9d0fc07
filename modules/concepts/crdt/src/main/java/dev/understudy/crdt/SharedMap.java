package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A map that every member changes without asking the others: a handle on one member's {@link OrMap}
 * of {@link LwwRegister}s. Of two concurrent writes to one key, the one with the earlier time is lost.
 * A write wins over a concurrent removal. The {@linkplain dev.understudy.crdt package} has the rules
 * for all handles.
 *
 * <p>The maps that this handle returns are immutable, and sorted by key.
 *
 * @param <V> any type that {@link dev.understudy.cluster.ValueCodec} stores
 */
public final class SharedMap<V> {
  private final MemberValue<OrMap<LwwRegister>> map;
  private final EntryReader<V> reader;

  private SharedMap(Cluster cluster, String member, Class<V> type) {
    map = new MemberValue<>(cluster, member, OrMap.class, "SharedMap::member");
    reader = map.shared(type, () -> new EntryReader<>(type));
  }

  /** The node of a member, as in {@code cluster.start(SharedMap::member, "athens", "cyrene")}. */
  public static Node member() {
    return new CrdtNode<>(OrMap.<LwwRegister>empty());
  }

  /**
   * The map at this member. Throws an {@link IllegalArgumentException} if it has none, or if the type
   * cannot be stored.
   */
  public static <V> SharedMap<V> at(Cluster cluster, String member, Class<V> type) {
    return new SharedMap<>(cluster, member, type);
  }

  /** The latest value of a key that this member knows. */
  public Future<Optional<V>> get(String key) {
    return map.read(present -> reader.get(present, Require.given("key", key)));
  }

  /** All entries that this member knows. It fails if one of them cannot be read. */
  public Future<Map<String, V>> entries() {
    return map.read(reader::entries);
  }

  /** Sets the value of a key. It fails, and changes nothing, if its present value cannot be read. */
  public Future<Void> put(String key, V value) {
    return map.write(() -> {
      String text = reader.encode(key, value);
      return (present, replica, clock) -> {
        var _ = reader.get(present, key); // it may have fields that the new value would drop
        OrMap<LwwRegister> delta =
            present.update(replica, key, LwwRegister.EMPTY, it -> it.write(replica, clock, text));
        // Readers use the versions. A second copy in the values would stay after the key's removal.
        return new OrMap<>(
            delta.present(), Collections.singletonMap(key, LwwRegister.EMPTY), delta.versions());
      };
    });
  }

  /** Removes a key, even if its value cannot be read. */
  public Future<Void> remove(String key) {
    return map.write(() ->
        (present, _, _) -> EntryReader.ofRegisters(present).remove(Require.given("key", key)));
  }

  /** Tells a listener the entries, and then each change. */
  public void onChange(Consumer<? super Map<String, V>> listener) {
    map.onChange(reader::entries, listener);
  }

  /** The first entries for which the condition holds. */
  public Future<Map<String, V>> when(Predicate<? super Map<String, V>> condition) {
    return map.when(reader::entries, condition);
  }
}
