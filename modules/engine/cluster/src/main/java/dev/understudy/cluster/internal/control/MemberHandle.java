package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.protocol.NodeDownException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reaches the current node of a member in this process, through all its restarts. The fronts of the
 * concepts are built on it. No method waits, and any thread may call it.
 *
 * @param <N> the class of the member's nodes
 */
public final class MemberHandle<N extends Node> {
  /** The values of one node over time. */
  public interface Feed<N, V> {
    /**
     * Passes the current value and then each change to the sink, on the node's event loop and once it
     * is durable. The supplier throws if the value cannot be read. The result ends this.
     */
    Runnable follow(N node, Consumer<Supplier<V>> sink);
  }

  private final ClusterCore cluster;
  private final Member member;
  private final Function<Node, N> asExpected;

  private MemberHandle(ClusterCore cluster, Member member, Function<Node, N> asExpected) {
    this.cluster = cluster;
    this.member = member;
    this.asExpected = asExpected;
  }

  /**
   * Throws an {@link IllegalArgumentException} if this process has no such member.
   *
   * @param asExpected casts a node, or throws if it is of the wrong kind. It gets the current one now
   */
  public static <N extends Node> MemberHandle<N> of(
      Cluster cluster, String name, Function<Node, N> asExpected) {
    ClusterCore core = EngineAccess.core(Require.given("cluster", cluster));
    Member member = core.members.get(Require.given("member", name));
    NodeCore node = member.node;
    if (node != null) {
      var _ = asExpected.apply(node.verticle());
    }
    return new MemberHandle<>(core, member, asExpected);
  }

  /** The object that all handles of this member share under this key. It is made on first use. */
  public <T> T shared(Object key, Supplier<T> first) {
    return member.watches.shared(key, first);
  }

  /** Calls the current node, on this thread. What the call throws fails the future. */
  public <T> Future<T> call(Function<N, Future<T>> call) {
    NodeCore node = member.node;
    if (node == null) {
      return explain(
          new NodeDownException("'" + member.name + "'", NodeDownException.Moment.BEFORE_START));
    }
    try {
      return call.apply(asExpected.apply(node.verticle())).recover(this::explain);
    } catch (RuntimeException refused) {
      return Future.failedFuture(refused);
    }
  }

  /** Runs a reader in a turn of this node. Its result or its exception comes once the turn is durable. */
  public static <T> Future<T> inTurn(Node node, Supplier<T> reader) {
    return inTurn(node, reader, result -> result);
  }

  /**
   * Like {@link #inTurn(Node, Supplier)}, and then changes the node in the same turn, unless the reader
   * has thrown. An exception of the change, such as that of a full disk, stops the node.
   */
  public static <R, T> Future<T> inTurn(Node node, Supplier<R> reader, Function<R, T> change) {
    Consumer<Promise<T>> action = promise -> {
      Future<R> read = Future.succeededFuture().map(_ -> reader.get());
      if (read.failed()) {
        promise.fail(read.cause());
      } else {
        promise.complete(change.apply(read.result()));
      }
    };
    return EngineAccess.of(node).entrance().submit(action, Future::failedFuture);
  }

  /** A node's own words tell the caller to find its successor, which a handle does by itself. */
  private <T> Future<T> explain(Throwable cause) {
    if (!(cause instanceof NodeDownException down)) {
      return Future.failedFuture(cause);
    }
    String words = down.called() == NodeDownException.Moment.WHILE_RUNNING
        ? "went down during this call, which may or may not have taken effect"
        : "is down, so this call has no effect";
    return Future.failedFuture(new IllegalStateException(
        "'" + member.name + "' " + words + ": use another member, or wait until this one runs",
        down));
  }

  /**
   * Tells a listener of the {@linkplain ListenerOwner calling verticle} each value that differs from
   * the one before. Values that cannot be read are left out, with a warning for the first of a series.
   */
  public <V> void onChange(Feed<N, V> feed, Consumer<? super V> callback) {
    Listener<V> listener = new Listener<>(callback, ListenerOwner.current());
    watch(feed, new MemberWatches.Watcher<>() {
      private volatile V told; // null at first
      private volatile boolean hasWarned;

      @Override
      public void onValue(V value) {
        hasWarned = false;
        if (!value.equals(told)) {
          told = value;
          var _ = listener.tell(value);
        }
      }

      @Override
      public void onUnreadable(RuntimeException cause) {
        if (!hasWarned) {
          hasWarned = true;
          System.getLogger(Cluster.class.getName())
              .log(
                  System.Logger.Level.WARNING,
                  "A listener at '" + member.name + "' hears nothing until its value can be read: "
                      + cause.getMessage());
        }
      }

      @Override
      public void onClose() {}

      @Override
      public boolean hasEnded() {
        return listener.hasEnded();
      }
    });
  }

  /**
   * The first value for which the condition holds, which runs where a listener would. The future
   * outlasts restarts. It fails if a value cannot be read, the condition throws, or the cluster closes.
   */
  public <V> Future<V> when(Feed<N, V> feed, Predicate<? super V> condition) {
    Require.given("condition", condition);
    Promise<V> found = cluster.world.promiseOnCallersContext();
    Listener<V> listener =
        new Listener<>(value -> test(condition, value, found), ListenerOwner.current());
    watch(feed, new MemberWatches.Watcher<>() {
      @Override
      public void onValue(V value) {
        var _ = listener.tell(value);
      }

      @Override
      public void onUnreadable(RuntimeException cause) {
        settle(found, Future.failedFuture(cause));
      }

      @Override
      public void onClose() {
        CallerCode.tellOfEnd(() -> found.tryFail(new IllegalStateException(
            "'" + member.name + "' has ended for good before the condition held")));
      }

      @Override
      public boolean hasEnded() {
        return found.future().isComplete() || listener.hasEnded();
      }
    });
    return found.future();
  }

  private <V> void test(Predicate<? super V> condition, V value, Promise<V> found) {
    if (found.future().isComplete()) {
      return;
    }
    Future<Boolean> holds = Future.succeededFuture(value).map(condition::test);
    if (holds.failed() || holds.result()) {
      settle(found, holds.map(value));
    }
  }

  private <V> void settle(Promise<V> found, Future<V> result) {
    CallerCode.run(() -> cluster.world.callBack(() ->
        result.succeeded() ? found.tryComplete(result.result()) : found.tryFail(result.cause())));
  }

  private <V> void watch(Feed<N, V> feed, MemberWatches.Watcher<V> watcher) {
    member.watches.add(
        cluster.events,
        (Node node, Consumer<Supplier<V>> sink) -> feed.follow(asExpected.apply(node), sink),
        watcher);
  }
}
