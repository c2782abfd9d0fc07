package dev.understudy.cluster;

import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The listeners of {@link Cluster#onRole}. Any thread may add one, or change a role. */
final class RoleListeners {
  private final ClusterWorld world;
  private final Recorder recorder;
  private final AtomicBoolean isListening = new AtomicBoolean();
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  RoleListeners(ClusterWorld world, Recorder recorder) {
    this.world = world;
    this.recorder = recorder;
  }

  void add(Member member, Consumer<? super MemberRole> callback) {
    Listener<MemberRole> listener = new Listener<>(callback, contextOfCaller());
    if (!isListening.getAndSet(true)) {
      recorder.listen(this::onEvent);
    }
    subscriptions.add(new Subscription(member, listener));
    refresh(member.name);
  }

  /** True if this node runs, and one of its listeners has not yet been told of its latest term. */
  boolean areBehind(String name) {
    return subscriptions.stream()
        .anyMatch(each -> each.member.name.equals(name) && each.isBehind());
  }

  /** A caller's callback may run on the context of a node, but its listener outlives that node. */
  private Context contextOfCaller() {
    Context current = Vertx.currentContext();
    boolean isBorrowed = CallerCode.isRunning() && Callbacks.isClaimed(current);
    return current == null || isBorrowed ? world.contextForListeners() : current;
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Started started) {
      refresh(started.node());
    }
  }

  private void refresh(String name) {
    subscriptions.removeIf(each -> each.listener.hasEnded());
    subscriptions.stream().filter(each -> each.member.name.equals(name)).forEach(this::refresh);
  }

  private void refresh(Subscription subscription) {
    Node node = subscription.member.node;
    if (node != null && subscription.follows(node)) {
      node.life.onRole(() -> refresh(node.self()));
      node.life.end().onComplete(ended -> refresh(subscription));
    }
    subscription.tellChange();
  }

  /** One listener, and what it was last told. */
  private final class Subscription {
    final Member member;
    final Listener<MemberRole> listener;
    private Node followed; // the incarnation whose end is watched
    private MemberRole told;

    Subscription(Member member, Listener<MemberRole> listener) {
      this.member = member;
      this.listener = listener;
    }

    /** True the first time that it sees this incarnation. */
    synchronized boolean follows(Node node) {
      boolean isNew = followed != node;
      followed = node;
      return isNew;
    }

    boolean isBehind() {
      Node node = member.node;
      TraceEvent.RoleChanged traced = node == null ? null : node.tracedRole;
      return traced != null
          && member.status() == NodeView.Status.UP
          && node.life.role().epoch() != traced.epoch();
    }

    /** Reads the role under the lock, so that a late call cannot tell an old one. */
    synchronized void tellChange() {
      MemberRole role = member.node == null ? MemberRole.DOWN : member.node.life.role();
      if (role.equals(told)) {
        return;
      }
      told = role;
      if (world.hasTimeEnded()) {
        listener.tellAfterSimulation(role);
      } else {
        listener.tell(role);
      }
    }
  }
}
