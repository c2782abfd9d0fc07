package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.control.EngineAccess;
import java.util.Optional;

/**
 * Bounds the log of a member whose snapshots fail, because the log is in the heap. If a snapshot fails
 * although the log is full, the member refuses writes as the leader, until one succeeds.
 */
final class LogLimit {
  private static final long MAX_BYTES = 64 << 20; // of entries after the snapshot
  private static final int HEAP_SHARE = 16; // an entry takes two to five times its size in the heap
  private static final int REFUSAL_SHARE = 4; // of the limit, on top of it
  private static final String TOPIC = "log limit";

  private final RaftServer raft;

  /** The heap of a simulated member, whose run must not depend on the JVM. A test may lower it. */
  long simulatedHeapBytes = Long.MAX_VALUE;

  // Volatile, and found again by the replay and the first snapshot after a start.
  private String cause; // null unless the limit is reached
  private long refusalBytes; // of the entries after the snapshot

  LogLimit(RaftServer raft) {
    this.raft = raft;
  }

  /** True for a log of this size, if a snapshot is due after this interval. Both are in bytes. */
  boolean isFull(long bytes, long interval) {
    return (bytes >= MAX_BYTES && bytes / 2 >= interval) || bytes >= shareOfHeap();
  }

  /** The size of a log that this member can afford, whenever a snapshot would be due. */
  long shareOfHeap() {
    boolean isSimulated = EngineAccess.of(raft).world().isSimulated();
    return (isSimulated ? simulatedHeapBytes : Runtime.getRuntime().maxMemory()) / HEAP_SHARE;
  }

  /** A snapshot of a full log has failed. */
  void reach(Throwable failure) {
    cause =
        "the log of " + raft.self() + " is full, and its snapshot fails: " + failure.getMessage();
    raft.monitor.warn(TOPIC, "refuses commands while it leads, because " + cause);
  }

  void lift() {
    cause = null;
    raft.monitor.clear(TOPIC);
  }

  void onApplied(Request request, long bytes) {
    refusalBytes += RequestKind.of(request) == RequestKind.REFUSAL ? bytes : 0;
  }

  void onSnapshot() {
    refusalBytes = 0;
  }

  /** Why writes are refused; empty unless the limit is reached. */
  Optional<String> cause() {
    return Optional.ofNullable(cause);
  }

  /** Why leases are refused too. Their renewals are few, so they go on while the heap has room. */
  Optional<String> causeForLeases() {
    return cause().filter(_ -> raft.snapshots.appliedBytes() >= shareOfHeap() / 2 * 3);
  }

  /** A refusal is an entry too, so clients that keep trying would fill the heap. */
  boolean hasRoomForRefusal() {
    return cause == null || refusalBytes < Math.min(MAX_BYTES, shareOfHeap()) / REFUSAL_SHARE;
  }
}
