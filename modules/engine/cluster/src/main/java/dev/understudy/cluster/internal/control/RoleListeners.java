package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.MemberRole;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.control.ListenerBarrier.Notification;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The listeners of {@link Cluster#onRole} and of a {@code LeaderWatch}. Any thread may add one, or change a role. */
public final class RoleListeners {
  private final ClusterWorld world;
  private final Recorder recorder;
  private final ListenerBarrier barrier;
  private final AtomicBoolean isListening = new AtomicBoolean();
  private final List<Subscription<?>> subscriptions = new CopyOnWriteArrayList<>();

  RoleListeners(ClusterWorld world, Recorder recorder) {
    this.world = world;
    this.recorder = recorder;
    barrier = new ListenerBarrier(world);
  }

  public void add(Member member, Consumer<? super MemberRole> callback) {
    follow(member, RoleListeners::roleOf, callback, () -> false);
  }

  /** Tells what a life shows, over all restarts of the member, until the listener is done. */
  <T> void follow(
      Member member,
      Function<Optional<Life>, T> shown,
      Consumer<? super T> callback,
      BooleanSupplier isDone) {
    ListenerOwner owner = ListenerOwner.current().orElse(world.contextForListeners());
    Listener<T> listener = new Listener<>(callback, owner);
    if (!isListening.getAndSet(true)) {
      recorder.listen(this::onEvent);
    }
    subscriptions.add(new Subscription<>(member, shown, listener, isDone));
    refresh(member.name);
  }

  /** True if this node runs, and one of its listeners has not yet been told of its latest role. */
  boolean areBehind(String name) {
    return of(name).anyMatch(Subscription::isBehind);
  }

  /** Waits until the listeners of this node have heard what they were told. */
  void awaitHeard(String name) {
    List<Notification> open = of(name).flatMap(each -> each.unheard().stream()).toList();
    List<Context> listening =
        subscriptions.stream().flatMap(each -> each.listener.context().stream()).toList();
    barrier.await(open, listening);
  }

  private Stream<Subscription<?>> of(String name) {
    return subscriptions.stream().filter(each -> each.member.name.equals(name) && !each.hasEnded());
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Started started) {
      refresh(started.node());
    }
  }

  private void refresh(String name) {
    subscriptions.removeIf(Subscription::hasEnded);
    of(name).forEach(this::refresh);
  }

  private void refresh(Subscription<?> subscription) {
    NodeCore node = subscription.member.node;
    if (node != null && node.life().onChange(() -> refresh(node.self()))) {
      node.life().end().onComplete(_ -> refresh(node.self()));
    }
    subscription.tellChange();
  }

  private static MemberRole roleOf(Optional<Life> life) {
    return life.map(Life::role).orElse(Life.DOWN);
  }

  /** One listener, and what it was last told. */
  private final class Subscription<T> {
    final Member member;
    final Listener<T> listener;
    private final Function<Optional<Life>, T> shown;
    private final BooleanSupplier isDone;
    private volatile MemberRole seenRole;
    private T told;
    private Future<Void> heard = Future.succeededFuture(); // the last value that it was told

    Subscription(
        Member member,
        Function<Optional<Life>, T> shown,
        Listener<T> listener,
        BooleanSupplier isDone) {
      this.member = member;
      this.shown = shown;
      this.listener = listener;
      this.isDone = isDone;
    }

    boolean hasEnded() {
      return listener.hasEnded() || isDone.getAsBoolean();
    }

    boolean isBehind() {
      NodeCore node = member.node;
      TraceEvent.RoleChanged traced = node == null ? null : node.tracedRole();
      return traced != null
          && member.status() == NodeView.Status.UP
          && !node.life().end().isComplete()
          && !new MemberRole(traced.role(), traced.epoch()).equals(seenRole);
    }

    synchronized Optional<Notification> unheard() {
      return listener
          .context()
          .filter(to -> !heard.isComplete())
          .map(to -> new Notification(to, heard));
    }

    /** Reads the value under the lock, so that a late call cannot tell an old one. */
    synchronized void tellChange() {
      Optional<Life> life = Optional.ofNullable(member.node).map(NodeCore::life);
      seenRole = roleOf(life);
      T value = shown.apply(life);
      if (value.equals(told)) {
        return;
      }
      told = value;
      if (world.hasTimeEnded()) {
        listener.tellAfterSimulation(value);
      } else {
        heard = listener.tell(value);
      }
    }
  }
}
