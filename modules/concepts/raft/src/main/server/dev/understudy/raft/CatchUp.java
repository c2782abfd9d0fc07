package dev.understudy.raft;

import dev.understudy.cluster.Position;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.ServerMessage.InstallSnapshot;
import dev.understudy.raft.ServerMessage.InstallSnapshotReply;
import dev.understudy.raft.Snapshots.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A follower that needs entries which the leader no longer has gets a snapshot instead (§7).
 */
final class CatchUp {
  /** A snapshot on its way to a follower, which has this many pieces of it. */
  private record Outgoing(Position last, List<Piece> pieces, int received) {}

  /** The pieces that have arrived. A leader's term and the index identify the snapshot. */
  private record Incoming(long term, long lastIndex, List<Piece> pieces) {}

  private static final Incoming NOTHING = new Incoming(0, 0, List.of());
  private static final int PATIENCE = 30; // election timeouts: installing a large state takes long

  private final RaftServer raft;

  // Volatile: after a crash a snapshot is sent from its beginning.
  private final SortedMap<String, Outgoing> outgoing = new TreeMap<>(); // by follower
  private final SortedSet<String> behind = new TreeSet<>(); // these, until the next compaction
  private Incoming incoming = NOTHING;

  CatchUp(RaftServer raft) {
    this.raft = raft;
  }

  // Leader

  /** True if a follower that is catching up has not yet passed this index. */
  boolean isAwaited(long index) {
    long enough = Math.min(index + 1, raft.commitIndex);
    return behind.stream().anyMatch(follower -> raft.matchIndex.get(follower) < enough);
  }

  /** From now on, a follower that has its snapshot must keep up like any other. */
  void onCompacted() {
    behind.retainAll(outgoing.keySet());
  }

  /**
   * Entries can be sent only with the term of the one before them. A new member begins with a snapshot
   * even if the log is whole, because no entry names the founders.
   */
  boolean isNeededBy(String follower) {
    long previous = raft.nextIndex.get(follower) - 1;
    return (previous <= raft.log.start() && previous != raft.snapshots.last().index())
        || (previous == 0 && raft.admission.isLearner(follower));
  }

  /** Begins a snapshot for a follower that has just answered, if it needs one. */
  void heard(String follower) {
    if (isWaiting(follower)) {
      raft.snapshots.forFollower(follower, pieces -> {
        if (isWaiting(follower)) { // a new snapshot may have taken some turns
          behind.add(follower);
          read(follower, pieces, 0)
              .ifPresent(header -> send(
                  follower, new Outgoing(Snapshots.header(List.of(header)).last(), pieces, 0)));
        }
      });
    }
  }

  private boolean isWaiting(String follower) {
    return raft.isReplyToLeader(follower, raft.currentTerm)
        && isNeededBy(follower)
        && !outgoing.containsKey(follower)
        && raft.commitIndex > 0;
  }

  /** A large snapshot is read from the disk. If that fails, the follower starts over with another. */
  private Optional<Piece> read(String follower, List<Piece> pieces, int number) {
    try {
      return Optional.of(pieces.get(number));
    } catch (RuntimeException unreadable) {
      outgoing.remove(follower);
      raft.snapshots.onUnreadable(pieces, unreadable);
      return Optional.empty();
    }
  }

  /** Repeats the piece that may be lost, or asks whether the follower is there. */
  void sendHeartbeat(String follower) {
    if (outgoing.containsKey(follower) && raft.followers.isResponsive(follower)) {
      send(follower, outgoing.get(follower));
    } else {
      Position at = raft.position();
      raft.host.send(
          follower,
          new AppendEntries(raft.currentTerm, at.index(), at.epoch(), List.of(), at.index()));
    }
  }

  private void send(String follower, Outgoing snapshot) {
    outgoing.put(follower, snapshot);
    Position last = snapshot.last();
    int offset = snapshot.received();
    boolean done = offset + 1 == snapshot.pieces().size();
    read(follower, snapshot.pieces(), offset)
        .ifPresent(piece -> raft.host.send(
            follower,
            new InstallSnapshot(
                raft.currentTerm, last.index(), last.epoch(), offset, piece.text(), done)));
  }

  /** A repeated reply is ignored, or every duplicate would double the messages from then on. */
  void onReply(String follower, InstallSnapshotReply reply) {
    Outgoing sent = outgoing.get(follower);
    if (raft.isReplyToLeader(follower, reply.term()) && sent != null) {
      raft.supporters.add(follower);
      raft.followers.heard(follower);
      if (reply.lastIndex() == sent.last().index() && reply.received() != sent.received()) {
        send(follower, new Outgoing(sent.last(), sent.pieces(), reply.received()));
      }
    }
  }

  /** Forgets the snapshots that have arrived, or that nobody waits for. */
  void endOfTurn() {
    behind.removeIf(
        follower -> !raft.isLeader() || !raft.followers.wasHeardWithin(PATIENCE, follower));
    outgoing
        .entrySet()
        .removeIf(to -> !behind.contains(to.getKey())
            || raft.nextIndex.get(to.getKey()) > to.getValue().last().index());
    if (incoming.lastIndex() <= raft.commitIndex) {
      incoming = NOTHING;
    }
  }

  // Follower

  /** The numbers are those of the receiver's rules in Figure 13. */
  void onInstallSnapshot(String leader, InstallSnapshot request) {
    if (request.term() < raft.currentTerm) { // 1
      raft.host.send(leader, new AppendEntriesReply(raft.currentTerm, false, 0));
      return;
    }
    raft.follow(leader, request.term());
    long index = request.lastIndex();
    if (index <= raft.commitIndex || hasEntry(index, request.lastTerm())) { // 6
      raft.commit(index); // keeps the later entries, which it may have acknowledged
    } else if (collect(request) && request.done()) { // 2, 3
      raft.snapshots.install(incoming.pieces()); // 5, 7, 8
      raft.host.trace(ServerNote.INSTALLS.with(index));
    } else { // 4
      raft.host.send(
          leader,
          new InstallSnapshotReply(request.term(), index, incoming.pieces().size()));
      return;
    }
    raft.host.send(leader, new AppendEntriesReply(raft.currentTerm, true, index));
  }

  private boolean hasEntry(long index, long term) {
    return index <= raft.log.lastIndex() && raft.termAt(index) == term;
  }

  /** Takes the piece if it is the next one. */
  private boolean collect(InstallSnapshot request) {
    if (request.term() != incoming.term() || request.lastIndex() != incoming.lastIndex()) {
      incoming = new Incoming(request.term(), request.lastIndex(), new ArrayList<>());
    }
    boolean isNext = request.offset() == incoming.pieces().size();
    if (isNext) {
      incoming.pieces().add(new Piece(request.data()));
    }
    return isNext;
  }
}
