package dev.understudy.fencing.internal;

import dev.understudy.cluster.live.NodeSummary.Duty;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.Notice.Kind;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds in the events what the fences do. It knows storages and lease servers by their messages, so
 * those of a student appear too.
 */
public final class FenceNews {
  private static final int MAX_UNANSWERED = 10_000; // a student's storage may never answer

  private record Link(String writer, String storage) {}

  private final Map<Link, Deque<Write>> unanswered = new LinkedHashMap<>();
  private final Map<String, Long> highestEpochs = new LinkedHashMap<>(); // written, by storage
  private final Map<String, String> holders = new LinkedHashMap<>(); // by lease server
  private final Map<String, Long> leaseEnds = new LinkedHashMap<>(); // of those holders, if known
  private final boolean tellsEachWrite;

  /** Tells of refusals, overwrites and leases. */
  public FenceNews() {
    this(false);
  }

  private FenceNews(boolean tellsEachWrite) {
    this.tellsEachWrite = tellsEachWrite;
  }

  /** Also tells of each write that does no harm. */
  public static FenceNews withEachWrite() {
    return new FenceNews(true);
  }

  /** Learns when a lease ends, which no message says. A summary may be older than the last event. */
  public void onDuty(String server, Duty duty, long atNanos, Consumer<Notice> picture) {
    if (duty.holder().equals(holders.get(server))) {
      leaseEnds.put(server, atNanos + duty.left().toNanos());
      tellIfExpired(server, atNanos, picture);
    }
  }

  /** Reads the next event. */
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    switch (event) {
      case Delivered e when e.message() instanceof Write write -> onWrite(e.from(), e.to(), write);
      case Sent e -> onSent(e, picture);
      case FaultBegan e when e.kind() == FaultKind.DISK -> highestEpochs.remove(e.where());
      case Started e -> unanswered.keySet().removeIf(link -> link.storage().equals(e.node()));
      default -> {}
    }
  }

  private void onWrite(String writer, String storage, Write write) {
    Deque<Write> writes = unanswered(writer, storage);
    writes.add(write);
    if (writes.size() > MAX_UNANSWERED) {
      writes.remove();
    }
  }

  private void onSent(Sent sent, Consumer<Notice> picture) {
    long at = sent.atNanos();
    String fence = sent.from();
    String member = sent.to();
    if (sent.message() instanceof Refused) {
      unanswered(member, fence).poll();
      String text = fence + " refuses a stale write of " + member;
      picture.accept(new Notice(at, Kind.REFUSED, fence, "refused", text));
    } else if (sent.message() instanceof Written written) {
      answered(member, fence, written)
          .ifPresent(write -> onAccepted(at, member, fence, write, picture));
    } else if (sent.message() instanceof Granted && !member.equals(holders.get(fence))) {
      tellIfExpired(fence, at, picture);
      leaseEnds.remove(fence);
      holders.put(fence, member);
      picture.accept(new Notice(at, Kind.GRANTED, fence, member, member + " is granted a lease"));
    }
  }

  private void onAccepted(
      long at, String writer, String storage, Write write, Consumer<Notice> picture) {
    if (write.epoch() < highestEpochs.merge(storage, write.epoch(), Math::max)) {
      String text = writer + " overwrites newer data in " + storage;
      picture.accept(new Notice(at, Kind.OVERWRITTEN, storage, "overwritten", text));
    } else if (tellsEachWrite) {
      picture.accept(new Notice(at, Kind.WRITTEN, storage, writer, ""));
    }
  }

  /** A broken server may grant a second lease while the first is valid, so a grant proves no end. */
  private void tellIfExpired(String server, long now, Consumer<Notice> picture) {
    if (leaseEnds.getOrDefault(server, Long.MAX_VALUE) <= now) {
      String text = "the lease of " + holders.remove(server) + " runs out";
      picture.accept(new Notice(leaseEnds.remove(server), Kind.EXPIRED, server, "runs out", text));
    }
  }

  private Optional<Write> answered(String writer, String storage, Written answer) {
    Deque<Write> writes = unanswered(writer, storage);
    for (Write write = writes.poll(); write != null; write = writes.poll()) {
      if (write.version() == answer.version()) {
        return Optional.of(write);
      }
    }
    return Optional.empty();
  }

  private Deque<Write> unanswered(String writer, String storage) {
    return unanswered.computeIfAbsent(new Link(writer, storage), _ -> new ArrayDeque<>());
  }
}
