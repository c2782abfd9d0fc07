package dev.understudy.cluster;

import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** The listeners of {@link Cluster#onRole}. Any thread may add one, or change a role. */
final class RoleListeners {
  private final Recorder recorder;
  private final AtomicBoolean isListening = new AtomicBoolean();
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  RoleListeners(Recorder recorder) {
    this.recorder = recorder;
  }

  void add(Member member, Listener<MemberRole> listener) {
    if (!isListening.getAndSet(true)) {
      recorder.listen(this::onEvent);
    }
    subscriptions.add(new Subscription(member, listener));
    refresh(member.name);
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof RoleChanged changed) {
      refresh(changed.node());
    } else if (event instanceof TraceEvent.Started started) {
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
      node.life.end().onComplete(ended -> refresh(subscription.member.name));
    }
    subscription.tellChange();
  }

  /** One listener, and what it was last told. */
  private static final class Subscription {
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

    /** Reads the role under the lock, so that a late call cannot tell an old one. */
    synchronized void tellChange() {
      MemberRole role = roleOf(member.node);
      if (!role.equals(told)) {
        told = role;
        listener.tell(role);
      }
    }

    private static MemberRole roleOf(Node node) {
      if (node == null || node.life.end().isComplete()) {
        return MemberRole.DOWN;
      }
      RoleChanged traced = node.tracedRole;
      return traced == null ? MemberRole.UP : new MemberRole(traced.role(), traced.epoch());
    }
  }
}
