package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Log compaction (§7). Each member replaces the front of its log with a snapshot when it sees fit. A
 * snapshot is a list of texts: a header, the {@link Releases} if there were any, then the parts of the
 * sessions, then those of the state.
 */
final class Snapshots {
  /** One text of a snapshot in the journal. */
  record Piece(String text) {}

  /** The last entry that a snapshot covers, the members at that entry, and where the state begins. */
  record Header(Position last, Configuration members, int sessionParts) {}

  /** A call that waits for a snapshot of this entry. */
  private record Demand(long index, Promise<Long> taken) {}

  private static final ValueCodec<Header> HEADERS = ValueCodec.of(Header.class);
  private static final ValueCodec<Sessions.Table> TABLES = ValueCodec.of(Sessions.Table.class);
  private static final int MOST_INTERVALS = 8; // for which a leader puts off a snapshot
  private static final int LONGEST_TAIL = 2 << 20; // bytes
  private static final int LARGE = 4 << 20; // bytes of a snapshot
  private static final int MAX_HELD = 64 << 20; // bytes of log that wait for a voter's upgrade
  private static final int MAX_DOUBLINGS = 6; // of the wait after a failure
  private static final String TOPIC = "snapshot";

  private final RaftServer raft;

  // Volatile, and read again from the journal.
  private Position last = Position.NONE; // of the newest snapshot
  private long snapshotBytes;
  private long appliedBytes; // of the entries since then
  private List<Piece> kept; // that snapshot, or the initial state; null in a key-value store

  // Volatile.
  private final List<Demand> demands = new ArrayList<>();
  private boolean isOwed; // an attempt has failed, and none has succeeded since
  private int failures; // in a row
  private Duration failedAt = Duration.ZERO;

  Snapshots(RaftServer raft) {
    this.raft = raft;
  }

  Position last() {
    return last;
  }

  void applied(Request request) {
    appliedBytes += Followers.bytes(request);
  }

  long bytes() {
    return snapshotBytes;
  }

  /** Completes the promise when a snapshot of all that is applied now is on the disk. */
  void demand(Promise<Long> taken) {
    demands.add(new Demand(raft.commitIndex, taken));
    retryNow();
  }

  void retryNow() {
    failures = 0;
  }

  /** A suspended member may be between an entry and its withdrawal, so it takes no snapshot. */
  void endOfTurn(boolean isSuspended) {
    if (isSuspended) {
      failDemands(raft.self() + " waits for its upgrade, and takes no snapshot");
    } else if (!raft.log.isCompacting()) {
      demands.removeIf(it -> it.index() <= last.index() && it.taken().tryComplete(last.index()));
      compactIfDue();
    }
  }

  /**
   * Lets the log grow as large as the snapshot, so that a large state is not written more often than
   * its changes (thesis §5.1.3). A follower that is catching up needs the entries after the snapshot
   * that it gets, or it would start over indefinitely.
   */
  private void compactIfDue() {
    // A large state holds up its member, so each one takes it at another entry.
    int rank = Math.max(0, raft.voters.indexOf(raft.self()));
    long large = snapshotBytes < LARGE ? snapshotBytes : snapshotBytes + snapshotBytes / 8 * rank;
    long interval = Math.max(raft.options.snapshotBytes(), large);
    boolean isDue =
        appliedBytes >= interval || raft.commitIndex - last.index() >= raft.options.snapshotEvery();
    if (raft.commitIndex == last.index() || !(isDue || isOwed || !demands.isEmpty())) {
      return;
    }
    // The tail is written again with the snapshot, and a longer one than that costs more to send.
    long tail = Math.max(interval / 16, Math.min(interval / 4, snapshotBytes));
    long start = startOfTail(Math.min(tail, LONGEST_TAIL));
    boolean isOverdue = appliedBytes / MOST_INTERVALS >= interval;
    if (isOverdue || !demands.isEmpty() || !raft.catchUp.isAwaited(start)) {
      List<String> readers = isOverdue && appliedBytes >= MAX_HELD ? List.of() : raft.voters;
      attempt(readers).ifPresent(pieces -> {
        raft.log.compact(start, pieces);
        raft.catchUp.onCompacted();
        continueAfter(pieces);
      });
    }
  }

  /** A snapshot that these members can read. The log is whole, so a failure is only a delay. */
  private Optional<List<Piece>> attempt(List<String> readers) {
    if (failures > 0 && raft.isWithin(1 << Math.min(failures - 1, MAX_DOUBLINGS), failedAt)) {
      return Optional.empty();
    }
    try {
      List<Piece> pieces = take(readers);
      settle();
      return Optional.of(pieces);
    } catch (IllegalStateException failure) {
      isOwed = true;
      failures++;
      failedAt = raft.host.now();
      raft.monitor.warn(
          TOPIC, "keeps its log and will try a snapshot again: " + failure.getMessage());
      failDemands(failure.getMessage());
      return Optional.empty();
    }
  }

  private void settle() {
    isOwed = false;
    retryNow();
    raft.monitor.clear(TOPIC);
  }

  private void failDemands(String reason) {
    demands.forEach(it -> it.taken().fail(new IllegalStateException(reason)));
    demands.clear();
  }

  /**
   * A voter gets the snapshot that is kept. A new member should get one that names it. If no voter runs
   * its release, it must: only by the {@link Releases} in that one can it tell what it cannot read.
   */
  Optional<List<Piece>> forFollower(String follower) {
    Optional<List<Piece>> old = Optional.ofNullable(kept).filter(pieces -> last.index() > 0);
    if (!raft.admission.isLearner(follower)) {
      return old.or(() -> attempt(List.of(follower)));
    } else if (!raft.releases.isCommitted(follower)) {
      return Optional.empty();
    }
    return raft.releases.isLikeVoter(follower)
        ? attempt(List.of(follower)).or(() -> old)
        : attempt(List.of());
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

  /** The state at commitIndex. Throws an IllegalStateException if it cannot be written. */
  List<Piece> take() {
    return take(List.of());
  }

  /** Without the sessions, a restored member would apply a retry again. */
  private List<Piece> take(List<String> readers) {
    int length = raft.options.batchBytes();
    List<String> state = raft.machine.snapshot(length);
    raft.releases.objectionToState(readers, state).ifPresent(why -> {
      throw new IllegalStateException("the state is not stored yet, because " + why);
    });
    List<String> sessions = TABLES.encodeInParts(raft.sessions.table(), length);
    Header header = new Header(raft.position(), raft.membership.committed(), sessions.size());
    return Stream.of(List.of(HEADERS.encode(header)), raft.releases.pieces(), sessions, state)
        .flatMap(List::stream)
        .map(Piece::new)
        .toList();
  }

  static Header header(List<Piece> pieces) {
    return HEADERS.decode(pieces.get(0).text());
  }

  void keepInitialState() {
    kept = raft.isKeyValueStore ? null : attempt(List.of()).orElse(null);
  }

  /** Continues from a snapshot of this member's disk. */
  void restore(List<Piece> pieces) {
    load(pieces);
    continueAfter(pieces);
  }

  /** Continues from the leader's snapshot. One that cannot be read does not reach the disk. */
  void install(List<Piece> pieces) {
    load(pieces);
    raft.log.replace(raft.commitIndex, pieces);
    settle();
    continueAfter(pieces);
  }

  /** Goes back to the state after this entry; false if no snapshot is kept to begin with. */
  boolean rebuild(long index) {
    if (kept != null) {
      restore(kept);
      while (raft.commitIndex < index) {
        Request request = raft.log.get(++raft.commitIndex).request();
        if (request != null) {
          raft.apply(request, raft.position());
        }
      }
    }
    return kept != null;
  }

  private void load(List<Piece> pieces) {
    List<String> texts = pieces.stream().map(Piece::text).toList();
    Header header = header(pieces);
    int sessions = raft.releases.restore(texts.get(1)) ? 2 : 1;
    List<String> state = texts.subList(sessions + header.sessionParts(), texts.size());
    raft.releases.checkState(header.members(), state);
    raft.machine.restore(state);
    raft.sessions.restore(
        TABLES.decodeParts(texts.subList(sessions, sessions + header.sessionParts())));
    raft.commitIndex = header.last().index();
  }

  private void continueAfter(List<Piece> pieces) {
    Header header = header(pieces);
    last = header.last();
    kept = raft.isKeyValueStore ? null : pieces;
    snapshotBytes = pieces.stream().mapToLong(piece -> piece.text().length()).sum();
    appliedBytes = 0;
    raft.membership.beginAt(last.index(), header.members());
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
