package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import io.vertx.core.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A record with a merge of your own: a handle on one member's {@link MergingNode}. The {@linkplain
 * dev.understudy.crdt package} has the rules for all handles.
 *
 * <pre>{@code
 * cluster.start(() -> new MergingNode<>(new HighScore(0), HighScore::merge), "athens", "cyrene");
 * SharedValue.at(cluster, "athens", HighScore.class).merge(new HighScore(70));
 * }</pre>
 *
 * <p>The record is the members' message and their stored form, so all must have the same fields.
 *
 * @param <S> an immutable record
 */
public final class SharedValue<S extends Record> {
  private final MemberValue<S> value;

  private SharedValue(Cluster cluster, String member, Class<S> type) {
    value = new MemberValue<>(
        cluster, member, Require.given("type", type), "() -> new MergingNode<>(initial, merge)");
  }

  /** The value at this member. Throws an {@link IllegalArgumentException} if it has none of this type. */
  public static <S extends Record> SharedValue<S> at(
      Cluster cluster, String member, Class<S> type) {
    return new SharedValue<>(cluster, member, type);
  }

  /** The merge of all that this member knows. */
  public Future<S> get() {
    return value.read(current -> current);
  }

  /** Merges a value in, and returns the result. */
  public Future<S> merge(S other) {
    return update((_, _) -> other);
  }

  /**
   * Merges in what a function makes of the current value, and returns the result.
   *
   * @param change also gets a name that no other replica has, for a type that counts by replica. It
   *     runs on the member's event loop
   */
  public Future<S> update(BiFunction<S, String, S> change) {
    return value.update(change);
  }

  /** Tells a listener the value, and then each change. */
  public void onChange(Consumer<? super S> listener) {
    value.onChange(current -> current, listener);
  }

  /** The first value for which the condition holds. */
  public Future<S> when(Predicate<? super S> condition) {
    return value.when(current -> current, condition);
  }
}
