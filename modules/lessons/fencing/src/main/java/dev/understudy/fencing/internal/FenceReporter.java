package dev.understudy.fencing.internal;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.cluster.internal.live.Notice.Kind;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.internal.live.Reporter;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shows a live picture what the fences do. It knows storages and lease servers by their messages, so
 * those of a student appear too.
 */
public final class FenceReporter implements Reporter {
  /** Precedes the machine in the name of the timer with which a switch cuts its power. */
  public static final String SWITCH_OFF = "switch off ";

  private static final int MAX_UNANSWERED = 10_000; // a student's storage may never answer

  private record Link(String writer, String storage) {}

  private final Map<Link, Deque<Write>> unanswered = new LinkedHashMap<>();
  private final Map<String, Long> highestEpochs = new LinkedHashMap<>(); // written, by storage
  private final Map<String, String> holders = new LinkedHashMap<>(); // by lease server
  private final Map<String, String> cutting = new LinkedHashMap<>(); // the switch, by machine

  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    return dutyOf(peek).map(duty -> peek.glance().withDuty(duty));
  }

  @Override
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    if (event instanceof TraceEvent.Delivered e && e.message() instanceof Write write) {
      Deque<Write> writes = unanswered(e.from(), e.to());
      writes.add(write);
      if (writes.size() > MAX_UNANSWERED) {
        writes.remove();
      }
    } else if (event instanceof TraceEvent.Sent e) {
      onSent(e, picture);
    } else if (event instanceof TraceEvent.TimerFired e && e.timer().startsWith(SWITCH_OFF)) {
      cutting.put(e.timer().substring(SWITCH_OFF.length()), e.node());
    } else if (event instanceof TraceEvent.FaultBegan e) {
      onFault(e, picture);
    } else if (event instanceof TraceEvent.Started e) {
      unanswered.keySet().removeIf(link -> link.storage().equals(e.node()));
    }
  }

  private void onSent(TraceEvent.Sent sent, Consumer<Notice> picture) {
    String fence = sent.from();
    String member = sent.to();
    cutting.values().removeIf(fence::equals); // it has confirmed, so a later crash is not its work
    if (sent.message() instanceof Refused) {
      unanswered(member, fence).poll();
      String text = fence + " refuses a stale write of " + member;
      picture.accept(new Notice(sent.atNanos(), Kind.REFUSED, fence, text));
    } else if (sent.message() instanceof Written written && overwrites(member, fence, written)) {
      String text = member + " overwrites newer data in " + fence;
      picture.accept(new Notice(sent.atNanos(), Kind.OVERWRITTEN, fence, text));
    } else if (sent.message() instanceof Granted && !member.equals(holders.put(fence, member))) {
      picture.accept(
          new Notice(sent.atNanos(), Kind.GRANTED, fence, member + " is granted a lease"));
    }
  }

  /** Notes an accepted write, and tells whether the storage had one of a later epoch. */
  private boolean overwrites(String writer, String storage, Written answer) {
    Deque<Write> writes = unanswered(writer, storage);
    for (Write write = writes.poll(); write != null; write = writes.poll()) {
      if (write.version() == answer.version()) {
        return write.epoch() < highestEpochs.merge(storage, write.epoch(), Math::max);
      }
    }
    return false;
  }

  private void onFault(TraceEvent.FaultBegan fault, Consumer<Notice> picture) {
    String node = fault.where();
    boolean stops = fault.kind() == FaultKind.CRASH || fault.kind() == FaultKind.POWER_OFF;
    if (stops && cutting.remove(node) != null) {
      String text = "STONITH: " + node + " is switched off";
      picture.accept(new Notice(fault.atNanos(), Kind.SWITCHED_OFF, node, text));
    } else if (fault.kind() == FaultKind.DISK) {
      highestEpochs.remove(node);
    }
  }

  private Deque<Write> unanswered(String writer, String storage) {
    return unanswered.computeIfAbsent(new Link(writer, storage), link -> new ArrayDeque<>());
  }

  private static Optional<String> dutyOf(Peek peek) {
    if (peek.node() instanceof PowerSwitch power) {
      String machines = String.join(", ", power.state().switchingOff());
      return Optional.of(machines.isEmpty() ? "power switch, ready" : "switching off " + machines);
    } else if (peek.handles(new Write(0, 0))) {
      return Optional.of(dutyOfStorage(peek));
    } else if (peek.handles(new Renew(0, Duration.ZERO))) {
      return Optional.of(dutyOfLeaseServer(peek));
    }
    return Optional.empty();
  }

  private static String dutyOfStorage(Peek peek) {
    if (peek.field(peek.node().getClass(), "highestEpoch") instanceof Long epoch && epoch > 0) {
      return "highest epoch: " + epoch;
    }
    return peek.node() instanceof OpenStorage ? "checks no epochs" : "stores writes";
  }

  private static String dutyOfLeaseServer(Peek peek) {
    Class<? extends Node> type = peek.node().getClass();
    if (peek.field(type, "holder") instanceof String holder
        && peek.field(type, "expiry") instanceof Duration expiry) {
      boolean isHeld = !holder.isEmpty() && peek.now().compareTo(expiry) < 0;
      return isHeld ? holder + " holds the lease" : "no lease is granted";
    }
    return "grants leases";
  }
}
