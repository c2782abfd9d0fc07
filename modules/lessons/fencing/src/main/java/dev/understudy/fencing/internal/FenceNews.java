package dev.understudy.fencing.internal;

import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.cluster.internal.live.Notice.Kind;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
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

  /** Reads the next event. */
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    if (event instanceof TraceEvent.Delivered e && e.message() instanceof Write write) {
      Deque<Write> writes = unanswered(e.from(), e.to());
      writes.add(write);
      if (writes.size() > MAX_UNANSWERED) {
        writes.remove();
      }
    } else if (event instanceof TraceEvent.Sent e) {
      onSent(e, picture);
    } else if (event instanceof TraceEvent.FaultBegan e && e.kind() == FaultKind.DISK) {
      highestEpochs.remove(e.where());
    } else if (event instanceof TraceEvent.Started e) {
      unanswered.keySet().removeIf(link -> link.storage().equals(e.node()));
    }
  }

  private void onSent(TraceEvent.Sent sent, Consumer<Notice> picture) {
    String fence = sent.from();
    String member = sent.to();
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

  private Deque<Write> unanswered(String writer, String storage) {
    return unanswered.computeIfAbsent(new Link(writer, storage), link -> new ArrayDeque<>());
  }
}
