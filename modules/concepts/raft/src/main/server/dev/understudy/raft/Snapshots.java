package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import io.vertx.core.AsyncResult;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Log compaction (§7). Each member replaces the front of its log with a snapshot when it sees fit. A
 * snapshot is a list of texts: a header, the {@link Releases} of an application, then the parts of the
 * sessions, then those of the state.
 */
final class Snapshots {
  /** One text of a snapshot in the journal. */
  record Piece(String text) {}

  /** The last entry that a snapshot covers, the members at that entry, and where the state begins. */
  record Header(Position last, Configuration members, int sessionParts) {}

  /** Says that the sender is busy with a large snapshot. A hint, and not part of the protocol. */
  record Compacting() {}

  /** A call that waits for a snapshot of this entry. */
  private record Demand(long index, Promise<Long> taken) {}

  private static final int MOST_INTERVALS = 8; // for which a leader puts off a snapshot
  private static final int LONGEST_TAIL = 2 << 20; // bytes
  private static final int SMALL = 256 << 10; // bytes of a snapshot that holds nobody up
  private static final int LARGE = 4 << 20; // bytes of a snapshot
  private static final int MAX_IN_HEAP = 1 << 20; // bytes of a snapshot that the disk has too
  private static final Duration MIN_GAP = Duration.ofSeconds(2); // between snapshots of a busy log
  private static final int MAX_DOUBLINGS = 6; // of the wait after a failure
  private static final String TOPIC = "snapshot";

  private final RaftServer raft;

  // Volatile, and read again from the journal.
  private Position last = Position.NONE; // of the newest snapshot
  private long snapshotBytes;
  private long appliedBytes; // of the entries since then
  private long inConvoys; // the commands since then that came in convoys
  private List<Piece> kept; // that snapshot, or the initial state; null in a small store
  private boolean isKeptTwice; // it is large, and in the heap until its file is written

  // Volatile.
  private final List<Demand> demands = new ArrayList<>();
  private boolean isOwed; // an attempt has failed, and none has succeeded since
  private int failures; // in a row
  private Duration failedAt = Duration.ZERO;
  private Duration restsUntil = Duration.ZERO; // after its last snapshot
  private Duration hintedAt = Duration.ZERO; // when this member last said that it is compacting
  private Duration hintHeardAt; // when another one did; null if none has

  Snapshots(RaftServer raft) {
    this.raft = raft;
  }

  Position last() {
    return last;
  }

  void applied(Request request) {
    long bytes = Followers.bytes(request);
    appliedBytes += bytes;
    raft.logLimit.onApplied(request, bytes);
  }

  long appliedBytes() {
    return appliedBytes;
  }

  void countInConvoy(int commands) {
    inConvoys += commands;
  }

  long bytes() {
    return snapshotBytes;
  }

  private boolean isSmall() {
    return snapshotBytes < SMALL;
  }

  /** Completes the promise when a snapshot of all that is applied now is on the disk. */
  void demand(Promise<Long> taken) {
    demands.add(new Demand(raft.commitIndex, taken));
    retryNow();
  }

  void retryNow() {
    failures = 0;
  }

  void onCompacting() {
    hintHeardAt = raft.host.now();
  }

  /** A suspended member may be between an entry and its withdrawal, so it takes no snapshot. */
  void endOfTurn() {
    if (raft.isSuspended) {
      failDemands(raft.self() + " waits for its upgrade, and takes no snapshot");
    } else if (!isBusy()) {
      if (isKeptTwice) {
        kept = raft.log.storedSnapshot(Piece.class).orElse(kept);
        isKeptTwice = false;
      }
      demands.removeIf(it -> it.index() <= last.index() && it.taken().tryComplete(last.index()));
      compactIfDue();
    }
    if (isBusy() && takesTurns() && !raft.isWithin(1, hintedAt)) {
      hintedAt = raft.host.now();
      raft.others.forEach(other -> raft.host.send(other, new Compacting()));
    }
  }

  private boolean isBusy() {
    return raft.captures.isBusy() || raft.log.isCompacting();
  }

  /** Members that compact at the same time compete for a majority's processors and disks. */
  private boolean takesTurns() {
    return snapshotBytes >= LARGE && (raft.isKeyValueStore || raft.machine.canFreeze());
  }

  /**
   * Lets the log grow as large as the snapshot, so that a large state is not written more often than
   * its changes (thesis §5.1.3). A follower that is catching up needs the entries after the snapshot
   * that it gets, or it would start over indefinitely.
   */
  private void compactIfDue() {
    // Each member takes a snapshot at another entry, unless it is small. With a large one it also
    // waits a while if another member is busy.
    int rank = Math.max(0, raft.voters.indexOf(raft.self()));
    long large = snapshotBytes < LARGE ? snapshotBytes : snapshotBytes + snapshotBytes / 8 * rank;
    long interval = Math.max(raft.options.snapshotBytes(), large);
    boolean yields = hintHeardAt != null && raft.isWithin(2 + rank, hintHeardAt);
    double share = isSmall() || snapshotBytes >= LARGE ? 1 : 32.0 / (32 + rank);
    boolean isFull = raft.logLimit.isFull(appliedBytes, interval);
    boolean isOverdue =
        appliedBytes / MOST_INTERVALS >= interval || appliedBytes >= raft.logLimit.shareOfHeap();
    boolean rests = !isOverdue && isTooSoon(interval);
    boolean isDue = isFull
        || (!rests && appliedBytes - (yields ? interval / 2 : 0) >= share * interval)
        || Math.max(raft.commitIndex - last.index(), inConvoys)
            >= share * raft.options.snapshotEvery()
        || raft.oldConvoys.needSnapshot();
    if (raft.commitIndex == last.index() || !(isDue || isOwed || !demands.isEmpty())) {
      return;
    }
    long start = startOfLog(interval);
    BooleanSupplier mayCompact =
        () -> !demands.isEmpty() || isOverdue || !raft.catchUp.isAwaited(start);
    if (mayCompact.getAsBoolean()) {
      compact(start, isFull, mayCompact);
    }
  }

  /**
   * Under heavy load the log is long again at once, and snapshots would take a quarter of the time. A
   * key-value store does not wait, because its process keeps the heap small.
   */
  private boolean isTooSoon(long interval) {
    return interval >= LARGE && !raft.isKeyValueStore && raft.host.now().compareTo(restsUntil) < 0;
  }

  /** A full log waits neither for a voter's upgrade nor for the pause after an earlier failure. */
  private void compact(long start, boolean isFull, BooleanSupplier mayCompact) {
    if (isPaused() && (!isFull || raft.logLimit.cause().isPresent())) {
      return;
    }
    long covered = appliedBytes;
    raft.captures.take(TOPIC, isFull ? List.of() : raft.voters, taken -> {
      if (taken.failed() && isFull && appliedBytes >= covered) {
        raft.logLimit.reach(taken.cause());
      }
      noted(taken).ifPresent(pieces -> {
        // Meanwhile the leader's snapshot may have come, or a follower may need the log.
        if (header(pieces).last().index() > last.index() && mayCompact.getAsBoolean()) {
          raft.log.compact(start, pieces);
          restsUntil = raft.host.now().plus(MIN_GAP);
          raft.readBack.forget();
          raft.catchUp.onCompacted();
          raft.retention.onCompacted();
          raft.oldConvoys.onCompacted();
          continueAfter(pieces, appliedBytes - covered);
        }
      });
    });
  }

  private boolean isPaused() {
    return failures > 0 && raft.isWithin(1 << Math.min(failures - 1, MAX_DOUBLINGS), failedAt);
  }

  /** Passes on a snapshot that these members can read, now or in a later turn, or none. */
  private void attempt(String purpose, List<String> readers, Consumer<Optional<List<Piece>>> then) {
    if (isPaused()) {
      then.accept(Optional.empty());
    } else {
      raft.captures.take(purpose, readers, taken -> then.accept(noted(taken)));
    }
  }

  /** The log is whole, so a failure is only a delay. */
  private Optional<List<Piece>> noted(AsyncResult<List<Piece>> taken) {
    if (taken.succeeded()) {
      settle();
    } else {
      isOwed = true;
      failures++;
      failedAt = raft.host.now();
      raft.monitor.warn(
          TOPIC, "keeps its log and will try a snapshot again: " + taken.cause().getMessage());
      failDemands(taken.cause().getMessage());
    }
    return Optional.ofNullable(taken.result());
  }

  private void settle() {
    isOwed = false;
    retryNow();
    raft.monitor.clear(TOPIC);
    raft.logLimit.lift();
  }

  private void failDemands(String reason) {
    demands.forEach(it -> it.taken().fail(new IllegalStateException(reason)));
    demands.clear();
  }

  /**
   * A voter gets the snapshot that is kept. A new member should get one that names it. If no voter has
   * run its release, it must: only today's state shows whether it lacks a field.
   */
  void forFollower(String follower, Consumer<List<Piece>> send) {
    boolean isLearner = raft.admission.isLearner(follower);
    if (!isLearner && newest().isPresent()) {
      send.accept(kept);
    } else if (!isLearner || raft.releases.isCommitted(follower)) {
      boolean isLikeVoter = !isLearner || raft.releases.isLikeVoter(follower);
      attempt(
          "for " + follower,
          isLikeVoter ? List.of(follower) : List.of(),
          taken -> (raft.releases.isKnown(follower) ? taken.or(this::beforeLog) : taken)
              .ifPresent(send));
    } else {
      raft.releases.askUnlessHeard(follower);
    }
  }

  /**
   * The snapshot to which the log adds the rest, also what {@link Retention} holds back. The initial
   * state counts as that after the first entry, which has no request.
   */
  Optional<List<Piece>> beforeLog() {
    if (raft.isKeyValueStore
        || kept == null
        || (last.index() == 0 && raft.log.get(1).request() != null)) {
      return newest();
    }
    List<Piece> pieces;
    try {
      pieces = new ArrayList<>(kept);
    } catch (RuntimeException unreadable) {
      onUnreadable(kept, unreadable);
      return Optional.empty();
    }
    Header header = header(pieces);
    Position end = last.index() > 0 ? last : new Position(raft.termAt(1), 1);
    pieces.set(
        0,
        new Piece(
            Captures.HEADERS.encode(new Header(end, header.members(), header.sessionParts()))));
    pieces.set(1, new Piece(raft.releases.withLaterTable(pieces.get(1).text())));
    return Optional.of(pieces);
  }

  private Optional<List<Piece>> newest() {
    return Optional.ofNullable(kept).filter(pieces -> last.index() > 0);
  }

  /** The file of these pieces is damaged or gone, so the next follower needs a new snapshot. */
  @SuppressWarnings("ReferenceEquality") // equals would read the file
  void onUnreadable(List<Piece> pieces, RuntimeException cause) {
    if (pieces == kept) {
      kept = null;
      isOwed = true;
      raft.monitor.warn(TOPIC, "takes a new snapshot; check this disk: " + cause.getMessage());
    }
  }

  /**
   * Keeps some entries that the snapshot covers, for followers that are only a little behind. This tail
   * is written again with the snapshot, so it is short unless that costs little or a follower needs
   * more. A longer one than the snapshot would cost more to send.
   */
  private long startOfLog(long interval) {
    long start = startOfTail(interval / 16);
    boolean isNeeded =
        raft.isLeader() && raft.matchIndex.values().stream().anyMatch(stored -> stored <= start);
    return isSmall() || isNeeded
        ? Math.min(start, startOfTail(Math.min(interval / 4, snapshotBytes)))
        : start;
  }

  private long startOfTail(long length) {
    long mostBytes = Math.min(length, LONGEST_TAIL);
    long middle = (last.index() + raft.commitIndex + 1) / 2;
    long start = raft.commitIndex;
    for (long bytes = 0; start > middle && bytes < mostBytes; start--) {
      bytes += Followers.bytes(raft.log.get(start).request());
    }
    return start;
  }

  static Header header(List<Piece> pieces) {
    return Captures.HEADERS.decode(pieces.getFirst().text());
  }

  void keepInitialState() {
    kept = raft.isKeyValueStore ? null : noted(raft.captures.takeNow(List.of())).orElse(null);
  }

  /** Continues from a snapshot of this member's disk. */
  void restore(List<Piece> pieces) {
    load(pieces);
    continueAfter(pieces, 0);
  }

  /** Continues from the leader's snapshot. One that cannot be read does not reach the disk. */
  void install(List<Piece> pieces) {
    load(pieces);
    raft.log.replace(raft.commitIndex, pieces);
    settle();
    continueAfter(pieces, 0);
  }

  /** Goes back to the state after this entry; false if no snapshot is kept to begin with. */
  boolean rebuild(long index) {
    boolean isPossible = kept != null && !raft.isKeyValueStore;
    if (isPossible) {
      restore(kept);
      while (raft.commitIndex < index) {
        Request request = raft.log.get(++raft.commitIndex).request();
        if (request != null) {
          raft.apply(request, raft.position());
        }
      }
    }
    return isPossible;
  }

  private void load(List<Piece> pieces) {
    List<String> texts = pieces.stream().map(Piece::text).toList();
    Header header = header(pieces);
    List<String> rest = texts.subList(1, texts.size());
    int sessions = 1 + raft.releases.restore(rest, header.last().index());
    if (!texts
        .get(sessions)
        .startsWith("{")) { // any piece before the sessions begins with its name
      throw new EncodedMachine.Unreadable(
          "this version of the library does not know a piece of a snapshot",
          EncodedMachine.shortened(texts.get(sessions), 40));
    }
    raft.retention.checkSnapshot(Releases.formIn(rest));
    List<String> state = texts.subList(sessions + header.sessionParts(), texts.size());
    raft.machine.restore(Releases.formIn(rest), state);
    raft.sessions.restore(
        Captures.TABLES.decodeParts(texts.subList(sessions, sessions + header.sessionParts())));
    raft.commitIndex = header.last().index();
    raft.readBack.onRestored(pieces, Releases.formIn(rest), state);
  }

  private void continueAfter(List<Piece> pieces, long bytesSince) {
    Header header = header(pieces);
    last = header.last();
    snapshotBytes = pieces.stream().mapToLong(piece -> piece.text().length()).sum();
    isKeptTwice = snapshotBytes > MAX_IN_HEAP;
    kept = raft.isKeyValueStore && !isKeptTwice ? null : pieces;
    appliedBytes = bytesSince;
    inConvoys = 0;
    raft.logLimit.onSnapshot();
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
