package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.internal.control.MemberHandle;
import dev.understudy.cluster.protocol.NodeAccess;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The value of one member's {@link MergingNode}, through its restarts. Each front has one. */
final class MemberValue<S extends Record> {
  /** A change that needs the member's wall clock, in milliseconds. It returns a delta. */
  interface TimedChange<S> {
    S apply(S value, String replica, long clock);
  }

  final String name;
  private final Class<?> type;
  private final MemberHandle<MergingNode<S>> member;

  /**
   * Throws an {@link IllegalArgumentException} unless the member is here and holds this type.
   *
   * @param factory how to start such a member, for the error
   */
  MemberValue(Cluster cluster, String name, Class<?> type, String factory) {
    this.name = name;
    this.type = type;
    member = MemberHandle.of(cluster, name, node -> holding(node, factory));
  }

  /** The class of a node's value never changes, so any thread may look at it. */
  @SuppressWarnings("unchecked") // the class of the value is checked
  private MergingNode<S> holding(Node node, String factory) {
    if (node instanceof MergingNode<?> merging && type.isInstance(merging.state())) {
      return (MergingNode<S>) merging;
    }
    String found = node instanceof MergingNode<?> merging
        ? "holds a value of the type " + merging.state().getClass().getSimpleName()
        : "is a " + node.getClass().getName();
    throw new IllegalArgumentException(
        "'" + name + "' " + found + ", but this handle needs the type "
            + type.getSimpleName() + ": start the member with " + factory
            + ". A member holds one value, so each shared value needs its own cluster");
  }

  /** The object that all handles of this member share for this type of a user's values. */
  <T> T shared(Class<?> values, Supplier<T> first) {
    return member.shared(List.of(type, Require.given("type", values)), first);
  }

  <V> Future<V> read(Function<S, V> view) {
    return member.call(node -> MemberHandle.inTurn(node, () -> view.apply(node.state())));
  }

  Future<S> update(BiFunction<S, String, S> change) {
    return member.call(node -> node.update(change));
  }

  /**
   * Makes a change and applies it. It is made on the caller's thread, so that it can encode a value
   * before the caller alters that. What either step throws fails the future.
   */
  Future<Void> write(Supplier<TimedChange<S>> prepare) {
    return member.call(node -> {
      TimedChange<S> change = prepare.get();
      return node.update((value, replica) ->
              change.apply(value, replica, NodeAccess.of(node).wallClock().toEpochMilli()))
          .mapEmpty();
    });
  }

  <V> void onChange(Function<S, V> view, Consumer<? super V> listener) {
    member.onChange(feed(view), listener);
  }

  <V> Future<V> when(Function<S, V> view, Predicate<? super V> condition) {
    return member.when(feed(view), condition);
  }

  private <V> MemberHandle.Feed<MergingNode<S>, V> feed(Function<S, V> view) {
    return (node, sink) -> node.listeners.follow(value -> sink.accept(() -> view.apply(value)));
  }
}
