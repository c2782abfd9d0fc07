package dev.understudy.fencing;

import dev.understudy.cluster.live.Glance;
import dev.understudy.cluster.live.Glance.Duty;
import dev.understudy.cluster.live.Glance.Service;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.Peek;
import dev.understudy.cluster.live.Reporter;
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

  private final FenceNews news = FenceNews.withEachWrite();

  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    if (peek.node() instanceof PowerSwitch power) {
      String machines = String.join(", ", power.state().switchingOff());
      return onDuty(
          peek.below(PowerSwitch.class),
          new Duty(
              Service.POWER_SWITCH,
              machines.isEmpty() ? "power switch, ready" : "switching off " + machines));
    } else if (peek.node() instanceof FencedStorage storage) {
      return ofStorage(peek.below(FencedStorage.class), storage.highestEpoch);
    } else if (peek.node() instanceof OpenStorage) {
      return onDuty(
          peek.below(OpenStorage.class), new Duty(Service.OPEN_STORAGE, "checks no epochs"));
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
          : onDuty(peek, new Duty(Service.LEASE_SERVER, "grants leases"));
    }
    return Optional.empty();
  }

  @Override
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    news.onEvent(event, picture);
  }

  @Override
  public void onGlance(Glance glance, long atNanos, Consumer<Notice> picture) {
    if (glance.duty() != null && !glance.node().isDown()) {
      news.onDuty(glance.name(), glance.duty(), atNanos, picture);
    }
  }

  private static Optional<Glance> ofStorage(Peek peek, long highestEpoch) {
    String words = highestEpoch > 0 ? "highest epoch: " + highestEpoch : "stores writes";
    return onDuty(peek, new Duty(Service.FENCED_STORAGE, words));
  }

  private static Optional<Glance> ofLeaseServer(Peek peek, String holder, Duration expiry) {
    boolean isHeld = !holder.isEmpty() && peek.now().compareTo(expiry) < 0;
    String words = isHeld ? holder + " holds the lease" : "no lease is granted";
    return onDuty(peek, new Duty(Service.LEASE_SERVER, words, holder, expiry.minus(peek.now())));
  }

  private static Optional<Glance> onDuty(Peek peek, Duty duty) {
    return Optional.of(peek.glance().withDuty(duty));
  }
}
