package dev.understudy.fencing;

import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.internal.live.Reporter;
import dev.understudy.cluster.trace.TraceEvent;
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

  private final FenceNews news = new FenceNews();

  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    if (peek.node() instanceof PowerSwitch power) {
      String machines = String.join(", ", power.state().switchingOff());
      return onDuty(
          peek.below(PowerSwitch.class),
          machines.isEmpty() ? "power switch, ready" : "switching off " + machines);
    } else if (peek.node() instanceof FencedStorage storage) {
      return ofStorage(peek.below(FencedStorage.class), storage.highestEpoch);
    } else if (peek.node() instanceof OpenStorage) {
      return onDuty(peek.below(OpenStorage.class), "checks no epochs");
    } else if (peek.node() instanceof LeaseServer server) {
      LeaseServer.State lease = server.state();
      return ofLeaseServer(peek.below(LeaseServer.class), lease.holder(), lease.expiry());
    }
    return Optional.empty();
  }

  /** A student's fence is known by its messages, and may have the fields of the exercise. */
  @Override
  public Optional<Glance> describeUnknown(Peek peek) {
    if (peek.handles(new Write(0, 0))) {
      return ofStorage(peek, peek.field("highestEpoch") instanceof Long epoch ? epoch : 0);
    } else if (peek.handles(new Renew(0, Duration.ZERO))) {
      return peek.field("holder") instanceof String holder
              && peek.field("expiry") instanceof Duration expiry
          ? ofLeaseServer(peek, holder, expiry)
          : onDuty(peek, "grants leases");
    }
    return Optional.empty();
  }

  @Override
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    news.onEvent(event, picture);
  }

  private static Optional<Glance> ofStorage(Peek peek, long highestEpoch) {
    return onDuty(peek, highestEpoch > 0 ? "highest epoch: " + highestEpoch : "stores writes");
  }

  private static Optional<Glance> ofLeaseServer(Peek peek, String holder, Duration expiry) {
    boolean isHeld = !holder.isEmpty() && peek.now().compareTo(expiry) < 0;
    return onDuty(peek, isHeld ? holder + " holds the lease" : "no lease is granted");
  }

  private static Optional<Glance> onDuty(Peek peek, String duty) {
    return Optional.of(peek.glance().withDuty(duty));
  }
}
