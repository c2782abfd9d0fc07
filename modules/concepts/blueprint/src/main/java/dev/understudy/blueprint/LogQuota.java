package dev.understudy.blueprint;

import dev.understudy.blueprint.internal.LogFootprint;
import dev.understudy.blueprint.internal.MemoryLimit;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.RefusalTag;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Keeps a leader's log from filling the heap, since no snapshot ever shortens it. At its {@link
 * MemoryLimit} the leader refuses writes. Reads are entries too, and are refused a quarter above it.
 * Deletes get another eighth, so that a backup and a restore can free room even after many reads. The
 * read of a backup always passes.
 *
 * <p>A refusal must not hide that the log has an earlier attempt of the same write. So clients get
 * {@link Busy} until all writes are applied, and a retry then gets the answer from its session.
 */
final class LogQuota {
  private static final int READ_SHARE = 4;
  private static final int DELETE_SHARE = 8;

  /** An entry that is not applied yet, and what it may add then. */
  private record Pending(long index, long bytes, long appended) {}

  private final NodeCore node;
  private final Log<Entry> log;
  private final LongSupplier commitIndex;
  private final Stores stores;
  private final long limit;

  // Volatile, and counted again whenever this member begins to lead.
  private final Deque<Pending> pending = new ArrayDeque<>();
  private long ledEpoch;
  private long pendingBytes;
  private long pendingAppended; // characters
  private long countedIndex;
  private long lastWriteIndex; // no later entry is a write
  private boolean hasWarned;

  LogQuota(NodeCore node, Log<Entry> log, LongSupplier commitIndex, Stores stores) {
    this.node = node;
    this.log = log;
    this.commitIndex = commitIndex;
    this.stores = stores;
    limit = stores.maxBytes.orElseGet(() -> MemoryLimit.bytesOf(node));
  }

  /** Whether the member may go on with this request. If not, its client has been answered. */
  boolean admits(Request request) {
    RoleChanged role = node.tracedRole();
    if (!NodeView.isLeading(role.role())) {
      return true;
    } else if (role.epoch() != ledEpoch) {
      ledEpoch = role.epoch();
      forgetPendingUpTo(Long.MAX_VALUE);
      countedIndex = 0;
      lastWriteIndex = log.lastIndex();
    }
    return admitsAsLeader(request);
  }

  private boolean admitsAsLeader(Request request) {
    RecordingStore store = stores.recording();
    countPending(store.footprint());
    long applied = store.footprint().bytes();
    long reserveOfReads = limit / READ_SHARE;
    long allowed = isDelete(request) ? limit + reserveOfReads + limit / DELETE_SHARE : limit;
    if (applied + pendingBytes < allowed) {
      lastWriteIndex = log.lastIndex() + 1;
      return true;
    } else if (MemberReading.isMark(request) || store.objection(request).isPresent()) {
      return true;
    }
    allowed += store.isWrite(request) ? 0 : reserveOfReads;
    if (applied + pendingBytes < allowed) {
      return true;
    }
    boolean hasPendingWrite = commitIndex.getAsLong() < Math.min(lastWriteIndex, log.lastIndex());
    node.send(
        request.client(),
        applied < allowed || hasPendingWrite
            ? new Busy(request.sequence(), pending.size())
            : store.answerTo(request).orElseGet(() -> refusal(request)));
    return false;
  }

  private boolean isDelete(Request request) {
    return hasKeys()
        && switch (request.command()) {
          case Command.Delete _ -> true;
          case Command.CompareAndSet change -> change.value() == null;
          case Command.Conditional change -> change.value() == null;
          case Command.Put _, Command.Append _, Command.Get _ -> false;
        };
  }

  private boolean hasKeys() {
    return stores.latest().isEmpty();
  }

  private void countPending(LogFootprint footprint) {
    forgetPendingUpTo(commitIndex.getAsLong());
    countedIndex = Math.max(countedIndex, commitIndex.getAsLong());
    while (countedIndex < log.lastIndex()) {
      Request request = log.get(++countedIndex).request();
      if (request != null) {
        long bytes = footprint.forecast(request, pendingAppended);
        long appended = request.command() instanceof Command.Append append ? append.length() : 0;
        pending.add(new Pending(countedIndex, bytes, appended));
        pendingBytes += bytes;
        pendingAppended += appended;
      }
    }
  }

  private void forgetPendingUpTo(long index) {
    while (!pending.isEmpty() && pending.peek().index() <= index) {
      Pending applied = pending.remove();
      pendingBytes -= applied.bytes();
      pendingAppended -= applied.appended();
    }
  }

  private Rejected refusal(Request request) {
    String text =
        "the log of '" + node.self() + "' has reached its limit of " + MemoryLimit.text(limit)
            + ": " + MemoryLimit.howToRaise(node)
            + ". If most writes have replaced earlier ones, a Java program needs no larger heap: a"
            + " restore of a full backup drops them"
            + (hasKeys() ? ", and the keys that you delete before it" : "");
    if (!hasWarned) {
      hasWarned = true;
      node.trace(text);
      System.getLogger(Blueprint.class.getName()).log(System.Logger.Level.WARNING, text);
    }
    return new Rejected(request.sequence(), RefusalTag.NO_ROOM.before("no room: " + text));
  }
}
