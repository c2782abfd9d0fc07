package dev.understudy.fencing;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.NodeSummary.Duty;
import dev.understudy.cluster.live.NodeSummary.Service;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.internal.FenceNews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows a live picture what the fences do. */
sealed class FenceReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends FenceReporter {}

  private final FenceNews news = FenceNews.withEachWrite();

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    return switch (inspected.node()) {
      case PowerSwitch power -> {
        String machines = String.join(", ", power.state().switchingOff());
        yield onDuty(
            inspected.below(PowerSwitch.class),
            new Duty(
                Service.POWER_SWITCH,
                machines.isEmpty() ? "power switch, ready" : "switching off " + machines));
      }
      case FencedStorage storage ->
        ofStorage(inspected.below(FencedStorage.class), storage.highestEpoch);
      case OpenStorage _ ->
        onDuty(
            inspected.below(OpenStorage.class), new Duty(Service.OPEN_STORAGE, "checks no epochs"));
      case LeaseServer server -> {
        LeaseServer.State lease = server.state();
        yield ofLeaseServer(inspected.below(LeaseServer.class), lease.holder(), lease.expiry());
      }
      case null, default -> Optional.empty();
    };
  }

  /** A student's fence is known by its messages, and may have the fields of the exercise. */
  @Override
  public Optional<NodeSummary> describeUnknown(InspectedNode inspected) {
    if (inspected.handles(new Write(0, 0))) {
      return ofStorage(
          inspected, inspected.field("highestEpoch") instanceof Long epoch ? epoch : 0);
    } else if (inspected.handles(new Renew(0, Duration.ZERO))) {
      return inspected.field("holder") instanceof String holder
              && inspected.field("expiry") instanceof Duration expiry
          ? ofLeaseServer(inspected, holder, expiry)
          : onDuty(inspected, new Duty(Service.LEASE_SERVER, "grants leases"));
    } else if (inspected.handles(new Stop("", 0))) {
      return onDuty(inspected, new Duty(Service.OTHER_FENCE, "stops old leaders"));
    }
    return Optional.empty();
  }

  @Override
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    news.onEvent(event, picture);
  }

  @Override
  public void onSummary(NodeSummary summary, long atNanos, Consumer<Notice> picture) {
    if (summary.duty() != null && !summary.node().isDown()) {
      news.onDuty(summary.name(), summary.duty(), atNanos, picture);
    }
  }

  private static Optional<NodeSummary> ofStorage(InspectedNode inspected, long highestEpoch) {
    String words = highestEpoch > 0 ? "highest epoch: " + highestEpoch : "stores writes";
    return onDuty(inspected, new Duty(Service.FENCED_STORAGE, words));
  }

  private static Optional<NodeSummary> ofLeaseServer(
      InspectedNode inspected, String holder, Duration expiry) {
    boolean isHeld = !holder.isEmpty() && inspected.now().compareTo(expiry) < 0;
    String words = isHeld ? holder + " holds the lease" : "no lease is granted";
    return onDuty(
        inspected, new Duty(Service.LEASE_SERVER, words, holder, expiry.minus(inspected.now())));
  }

  private static Optional<NodeSummary> onDuty(InspectedNode inspected, Duty duty) {
    return Optional.of(inspected.summary().withDuty(duty));
  }
}
