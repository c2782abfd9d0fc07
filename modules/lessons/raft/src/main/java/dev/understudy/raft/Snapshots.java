package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import java.util.List;
import java.util.stream.Stream;

/**
 * Log compaction (§7). Each member replaces the front of its log with a snapshot when it sees fit. A
 * snapshot is a list of texts: a header, then the parts of the sessions, then those of the state.
 */
final class Snapshots {
  /** One text of a snapshot in the journal. */
  record Piece(String text) {}

  /** The last entry that a snapshot covers, the members at that entry, and where the state begins. */
  record Header(Position last, Configuration members, int sessionParts) {}

  private static final ValueCodec<Header> HEADERS = ValueCodec.of(Header.class);
  private static final ValueCodec<Sessions.Table> TABLES = ValueCodec.of(Sessions.Table.class);
  private static final int MOST_INTERVALS = 8; // for which a leader puts off a snapshot
  private static final int LONGEST_TAIL = 2 << 20; // bytes

  private final RaftServer raft;

  // Volatile, and read again from the journal. The snapshot itself is only on the disk.
  private Position last = Position.NONE; // of the newest snapshot
  private long snapshotBytes;
  private long appliedBytes; // of the entries since then

  Snapshots(RaftServer raft) {
    this.raft = raft;
  }

  Position last() {
    return last;
  }

  void applied(Request request) {
    appliedBytes += Followers.bytes(request);
  }

  /**
   * Lets the log grow as large as the snapshot, so that a large state is not written more often than
   * its changes (thesis §5.1.3). A follower that is catching up needs the entries after the snapshot
   * that it gets, or it would start over indefinitely.
   */
  void compactIfDue() {
    long interval = Math.max(raft.options.snapshotBytes(), snapshotBytes);
    boolean isDue =
        appliedBytes >= interval || raft.commitIndex - last.index() >= raft.options.snapshotEvery();
    if (!isDue || raft.log.isCompacting()) {
      return;
    }
    // The tail is written again with the snapshot, and a longer one than that costs more to send.
    long tail = Math.max(interval / 16, Math.min(interval / 4, snapshotBytes));
    long start = startOfTail(Math.min(tail, LONGEST_TAIL));
    if (!raft.catchUp.isAwaited(start) || appliedBytes / MOST_INTERVALS >= interval) {
      List<Piece> pieces = take();
      Position covered = raft.position();
      raft.log.compact(start, pieces);
      raft.catchUp.onCompacted();
      continueAfter(covered, raft.membership.committed(), pieces);
    }
  }

  /** Keeps some entries that the snapshot covers, for followers that are only a little behind. */
  private long startOfTail(long mostBytes) {
    long middle = (last.index() + raft.commitIndex + 1) / 2;
    long start = raft.commitIndex;
    for (long bytes = 0; start > middle && bytes < mostBytes; start--) {
      bytes += Followers.bytes(raft.log.get(start).request());
    }
    return start;
  }

  /** The state at commitIndex. Without the sessions, a restored member would apply a retry again. */
  List<Piece> take() {
    int length = raft.options.batchBytes();
    List<String> sessions = TABLES.encodeInParts(raft.sessions.table(), length);
    Header header = new Header(raft.position(), raft.membership.committed(), sessions.size());
    return Stream.of(List.of(HEADERS.encode(header)), sessions, raft.machine.snapshot(length))
        .flatMap(List::stream)
        .map(Piece::new)
        .toList();
  }

  /** Continues from a snapshot of this member's disk or of the leader. */
  void restore(List<Piece> pieces) {
    List<String> texts = pieces.stream().map(Piece::text).toList();
    Header header = HEADERS.decode(texts.get(0));
    int state = 1 + header.sessionParts();
    raft.sessions.restore(TABLES.decodeParts(texts.subList(1, state)));
    raft.machine.restore(texts.subList(state, texts.size()));
    raft.commitIndex = header.last().index();
    continueAfter(header.last(), header.members(), pieces);
  }

  private void continueAfter(Position covered, Configuration members, List<Piece> pieces) {
    last = covered;
    snapshotBytes = pieces.stream().mapToLong(piece -> piece.text().length()).sum();
    appliedBytes = 0;
    raft.membership.beginAt(covered.index(), members);
  }

  /** What the snapshot covers is committed, so it matches the leader's log without a check. */
  AppendEntries withoutCovered(AppendEntries request) {
    long covered = last.index() - request.prevLogIndex();
    if (covered <= 0) {
      return request;
    }
    List<Entry> rest = request.entries().stream().skip(covered).toList();
    return new AppendEntries(
        request.term(), last.index(), last.epoch(), rest, request.leaderCommit());
  }
}
