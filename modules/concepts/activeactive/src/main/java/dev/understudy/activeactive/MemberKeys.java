package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.internal.control.MemberHandle;
import dev.understudy.cluster.protocol.StoredValues;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The keys of one member's {@link ActiveActiveNode} with a user's values, through its restarts. */
final class MemberKeys<V> {
  /** The text to write, or null to remove; and what the caller gets. */
  private record Change<T>(String text, T result) {}

  private final String name;
  private final MemberHandle<ActiveActiveNode> member;
  private final StoredValues<V> codec;

  MemberKeys(Cluster cluster, String name, Class<V> type) {
    this.name = name;
    member = MemberHandle.of(cluster, name, this::asActive);
    codec = member.shared(
        List.of(MemberKeys.class, Require.given("type", type)), () -> StoredValues.of(type));
  }

  private ActiveActiveNode asActive(Node node) {
    if (node instanceof ActiveActiveNode active) {
      return active;
    }
    throw new IllegalArgumentException("'" + name + "' is a " + node.getClass().getName()
        + ", but this handle needs an ActiveActiveNode: start the member with ActiveMap::member or"
        + " ActiveMap::lastWriterWins");
  }

  Future<List<V>> read(String key) {
    return inTurn(node -> valuesOf(node, key));
  }

  Future<Map<String, List<V>>> readAll() {
    return inTurn(node -> {
      Map<String, List<V>> all = new TreeMap<>();
      node.state().versions().keySet().forEach(key -> all.put(key, valuesOf(node, key)));
      all.values().removeIf(List::isEmpty);
      return Collections.unmodifiableMap(all);
    });
  }

  /** Encodes the value at once, and writes it unless the check throws for the present values. */
  Future<Void> put(String key, V value, Consumer<List<V>> check) {
    return member.call(node -> {
      Change<Void> change = new Change<>(codec.encodeForNode(key, value), null);
      return write(node, key, () -> {
        check.accept(valuesOf(node, key));
        return change;
      });
    });
  }

  Future<V> update(String key, Function<? super List<V>, ? extends V> change) {
    return member.call(node -> write(node, key, () -> {
      V value = change.apply(valuesOf(node, key));
      return new Change<>(codec.encodeForNode(key, value), value);
    }));
  }

  Future<Void> remove(String key) {
    return member.call(
        node -> write(node, Require.given("key", key), () -> new Change<Void>(null, null)));
  }

  void onChange(String key, Consumer<? super List<V>> listener) {
    member.onChange(feed(Require.given("key", key)), listener);
  }

  Future<List<V>> when(String key, Predicate<? super List<V>> condition) {
    return member.when(feed(Require.given("key", key)), condition);
  }

  private MemberHandle.Feed<ActiveActiveNode, List<V>> feed(String key) {
    return (node, sink) ->
        node.listeners.follow(key, texts -> sink.accept(() -> decode(key, texts)));
  }

  private <T> Future<T> inTurn(Function<ActiveActiveNode, T> action) {
    return member.call(node -> MemberHandle.inTurn(node, () -> action.apply(node)));
  }

  private List<V> valuesOf(ActiveActiveNode node, String key) {
    return decode(key, node.values(Require.given("key", key)).values());
  }

  private List<V> decode(String key, List<String> texts) {
    return texts.stream().map(text -> codec.decode(key, text)).distinct().toList();
  }

  private <T> Future<T> write(ActiveActiveNode node, String key, Supplier<Change<T>> prepare) {
    return MemberHandle.inTurn(
            node,
            prepare,
            change -> Optional.of(change).filter(it -> replace(node, key, it.text())))
        .map(written -> written.orElseThrow(() -> refusal(key)).result());
  }

  /** The context is read in the turn of the write, so the write replaces just what the node has. */
  private static boolean replace(ActiveActiveNode node, String key, String text) {
    Values present = node.values(key);
    boolean isNeedless = text == null && present.values().isEmpty(); // it would stay indefinitely
    return isNeedless || node.tryWrite(new Write(key, text, present.context()));
  }

  private IllegalStateException refusal(String key) {
    return new IllegalStateException("'" + name + "' has refused the write to '" + key + "' and"
        + " changed nothing, because a clock is too far ahead: set the clocks right. If the wrong"
        + " time has spread, call rewindClock on the nodes");
  }
}
