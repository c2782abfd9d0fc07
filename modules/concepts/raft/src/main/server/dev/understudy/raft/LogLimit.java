package dev.understudy.raft;

import java.util.Optional;

/**
 * Bounds the log of a member whose snapshots fail, because the log is in the heap. If a snapshot fails
 * although the log is full, the member refuses writes as the leader, until one succeeds.
 */
final class LogLimit {
  private static final long MAX_BYTES = 64 << 20; // of entries after the snapshot
  private static final long MAX_REFUSAL_BYTES = 16 << 20; // of entries after that
  private static final String TOPIC = "log limit";

  private final RaftServer raft;

  // Volatile, and found again by the first snapshot after a start.
  private String cause; // null unless the limit is reached
  private long bytesSince;

  LogLimit(RaftServer raft) {
    this.raft = raft;
  }

  /** True for a log of this size, if a snapshot is due after this interval. Both are in bytes. */
  static boolean isFull(long bytes, long interval) {
    return bytes >= MAX_BYTES && bytes / 2 >= interval;
  }

  /** A snapshot of a full log has failed. */
  void reach(Throwable failure) {
    bytesSince = cause == null ? 0 : bytesSince;
    cause =
        "the log of " + raft.self() + " is full, and its snapshot fails: " + failure.getMessage();
    raft.monitor.warn(TOPIC, "refuses commands while it leads, because " + cause);
  }

  void lift() {
    cause = null;
    raft.monitor.clear(TOPIC);
  }

  void onApplied(long bytes) {
    bytesSince += bytes;
  }

  /** Why writes are refused; empty unless the limit is reached. */
  Optional<String> cause() {
    return Optional.ofNullable(cause);
  }

  /** A refusal is an entry too, so clients that keep trying would fill the heap. */
  boolean hasRoomForRefusal() {
    return cause == null || bytesSince < MAX_REFUSAL_BYTES;
  }
}
