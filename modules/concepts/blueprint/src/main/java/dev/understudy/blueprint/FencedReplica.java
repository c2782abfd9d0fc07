package dev.understudy.blueprint;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Outcome;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseRenewal;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A replica that writes checkpoints to a shared storage while it leads. No follower sees these writes,
 * so only a <em>fence</em> can stop those of a former leader. Each fence is a node of its own:
 *
 * <ul>
 *   <li>STONITH: a power switch turns off each member that has not accepted the new epoch.
 *   <li>Lease: a server permits one leader to write for a limited time, and lets the old permit run out.
 *   <li>Epoch: the storage itself refuses the writes of earlier epochs.
 * </ul>
 *
 * <p>{@link ElectedReplica} calls the steps of a takeover in the order of this file: ask the fences,
 * wait until all have confirmed, get the lease, and then work. It gives up a step that takes too long.
 */
class FencedReplica extends ElectedReplica {
  private static final List<String> LEASE_SERVERS = List.of(FenceKind.LEASE.node());
  private static final String ANY_LEADER = "";

  private record Order(FenceKind fence, Stop stop) {}

  // Volatile, and new at each takeover.
  private final List<Order> unconfirmed = new ArrayList<>();
  private LeaseRenewal lease;

  FencedReplica(Design design) {
    super(design);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers()
        .on(Granted.class, this::onGranted)
        .on(Refused.class, this::onRefused)
        .on(Stopped.class, this::onStopped)
        .answers(Written.class);
  }

  /** Orders each fence to stop earlier leaders. The silent members have not accepted the new epoch. */
  @Override
  void askFences(List<String> silent) {
    Duration length = design.times().lease();
    Duration marginForDrift = length.dividedBy(4);
    lease = LeaseRenewal.of(
        this, LEASE_SERVERS, new Lease(LEASE_SERVERS.size(), length, marginForDrift));
    unconfirmed.clear();
    for (FenceKind fence : design.fences()) {
      // Only the power switch needs names. The other fences stop all earlier epochs.
      for (String suspect : fence == FenceKind.STONITH ? silent : List.of(ANY_LEADER)) {
        unconfirmed.add(new Order(fence, new Stop(suspect, epoch())));
      }
    }
    unconfirmed.forEach(this::order);
  }

  private void order(Order order) {
    Duration timeout = design.times().timeoutOf(order.fence());
    ask(
        order.fence().node(),
        order.stop(),
        timeout,
        Record.class,
        answer -> onAnswer(order, answer));
  }

  /** Silence may be a lost message, so it asks again. A fence that answers wrongly is broken. */
  private void onAnswer(Order order, Outcome<Record> answer) {
    if (!isActiveIn(order.stop().epoch()) || !unconfirmed.contains(order)) {
      return;
    }
    if (answer.equals(Outcome.ok(new Stopped(epoch())))) {
      unconfirmed.remove(order);
    } else if (answer instanceof Outcome.Ok(Record other)) {
      missed(order.fence(), "answers " + order.stop() + " with " + other);
    } else {
      trace("fence: no answer from " + order.fence().node());
      order(order);
    }
  }

  /**
   * A confirmation may also come after its order has timed out, or as a message of its own. That of the
   * power switch does not count then, because it does not say which member is off.
   */
  private void onStopped(String node, Stopped stopped) {
    Stop confirmed = new Stop(ANY_LEADER, stopped.epoch());
    unconfirmed.removeIf(it -> it.fence().node().equals(node) && it.stop().equals(confirmed));
  }

  @Override
  boolean haveFencesConfirmed() {
    return unconfirmed.isEmpty();
  }

  /** Called again and again once the fences have confirmed, until this member may lead. */
  @Override
  void renewLease() {
    if (design.has(FenceKind.LEASE)) {
      lease.renew(epoch());
    }
  }

  private void onGranted(String server, Granted granted) {
    if (isActiveIn(granted.epoch())) {
      lease.onGranted(server, granted);
    }
  }

  @Override
  boolean mayLead() {
    return !design.has(FenceKind.LEASE) || lease.isValid();
  }

  /** Called regularly while this member leads. */
  @Override
  void work() {
    if (mayLead()) { // after a pause, the timer may run before the news of a successor
      renewLease();
      send(Blueprint.STORAGE, new Write(epoch(), lastIndex()));
    }
  }

  /** The storage knows a later epoch, so this member has been replaced, and steps down. */
  private void onRefused(String storage, Refused refused) {
    observeEpoch(refused.epoch());
  }

  // For StandInReplica, which lets another member try if a fence fails

  final List<FenceKind> unconfirmedFences() {
    return unconfirmed.stream().map(Order::fence).distinct().toList();
  }

  /** Called when a fence has not done what a takeover waits for. */
  void missed(FenceKind fence, String symptom) {}
}
