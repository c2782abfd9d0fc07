package dev.understudy.raft;

import dev.understudy.raft.ServerMessage.ConfirmReply;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A follower learns of a commit from the leader's next AppendEntries, which may be a heartbeat away. A
 * follower with {@link Watches} asks to be told at once, and the leader sends it that heartbeat early.
 *
 * <p>It asks with a {@link ConfirmReply} for a round that no leader begins. A leader of version 1.1.0
 * ignores that, whereas it would refuse a new kind of message.
 */
final class CommitNotices {
  static final long ROUND = 0;
  private static final int MAX_SILENCE = 3; // election timeouts; a follower asks once in each

  private final RaftServer raft;

  // Volatile on followers.
  private long askedTerm;
  private Duration askedAt = Duration.ZERO;

  // Volatile on leaders.
  private final SortedMap<String, Duration> heardAt = new TreeMap<>(); // by follower that asks
  private long announcedIndex;

  CommitNotices(RaftServer raft) {
    this.raft = raft;
  }

  void onAsked(String follower) {
    if (heardAt.put(follower, raft.host.now()) == null) {
      announcedIndex = 0; // it may have missed the last commit
    }
  }

  void endOfTurn(boolean hasWatches) {
    heardAt.values().removeIf(time -> !raft.isWithin(MAX_SILENCE, time));
    if (raft.isLeader()) {
      announce();
    } else if (hasWatches
        && raft.hasLeader()
        && (askedTerm < raft.currentTerm || !raft.isWithin(1, askedAt))) {
      askedTerm = raft.currentTerm;
      askedAt = raft.host.now();
      raft.host.send(raft.leader, new ConfirmReply(askedTerm, ROUND));
    }
  }

  /**
   * Sends nothing while entries are in flight: the next append carries the commit index, or else their
   * commit is announced a round trip later. So a leader under load sends no more than before.
   */
  private void announce() {
    long last = raft.log.lastIndex();
    if (raft.commitIndex == last && last > announcedIndex) {
      announcedIndex = last;
      heardAt.keySet().stream()
          .filter(follower -> raft.nextIndex.getOrDefault(follower, 0L) > last)
          .forEach(follower -> raft.sendAppendEntries(follower, last));
    }
  }
}
