package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a leader knows about each follower besides its indexes, and how much it may send to it. */
final class Followers {
  private static final int ENTRY_OVERHEAD = 128; // bytes: about the JSON around a command
  private static final int MOST_BATCHES = 8; // full ones that are not yet acknowledged

  private static final class Progress {
    final NavigableMap<Long, Long> inFlight = new TreeMap<>(); // bytes, by last index of a batch
    Duration heardAt;
    long goal = Long.MAX_VALUE; // the end of the log when the current round began
    Duration roundBeganAt = Duration.ZERO;
    boolean wasQuick; // in the round before

    Progress(Duration now) {
      heardAt = now;
    }
  }

  private final RaftServer raft;
  private final SortedMap<String, Progress> byName = new TreeMap<>(); // volatile on leaders

  Followers(RaftServer raft) {
    this.raft = raft;
  }

  /** About the size of an entry in the journal and in a message, with a byte for each character. */
  static long bytes(Request request) {
    return ENTRY_OVERHEAD + (request == null ? 0L : request.command().length());
  }

  void becomeLeader() {
    byName.replaceAll((follower, old) -> new Progress(raft.host.now()));
  }

  void followConfiguration() {
    raft.releases.followConfiguration();
    byName.keySet().retainAll(raft.others);
    raft.nextIndex.keySet().retainAll(raft.others);
    raft.matchIndex.keySet().retainAll(raft.others);
    raft.others.stream().filter(one -> !byName.containsKey(one)).forEach(this::reset);
  }

  /** Forgets what this follower has acknowledged. */
  void reset(String follower) {
    byName.put(follower, new Progress(raft.host.now()));
    raft.nextIndex.put(follower, raft.log.lastIndex() + 1);
    raft.matchIndex.put(follower, 0L);
  }

  /** Counts rounds: one ends when the follower has all that the leader had at its beginning. */
  void heard(String follower) {
    Progress progress = byName.get(follower);
    progress.heardAt = raft.host.now();
    boolean hasEnded = raft.matchIndex.get(follower) >= progress.goal;
    if (hasEnded || progress.goal == Long.MAX_VALUE) {
      progress.wasQuick = hasEnded && raft.isWithin(1, progress.roundBeganAt);
      progress.goal = raft.log.lastIndex();
      progress.roundBeganAt = raft.host.now();
    }
  }

  /** True if it is at most about an election timeout behind, under any load (thesis §4.2.1). */
  boolean hasCaughtUp(String follower) {
    Progress progress = byName.get(follower);
    return progress.wasQuick && raft.isWithin(1, progress.roundBeganAt);
  }

  boolean isResponsive(String follower) {
    return wasHeardWithin(2, follower);
  }

  boolean wasHeardAfter(Duration time, String follower) {
    return byName.get(follower).heardAt.compareTo(time) > 0;
  }

  boolean wasHeardWithin(int electionTimeouts, String follower) {
    Progress progress = byName.get(follower);
    return progress != null && raft.isWithin(electionTimeouts, progress.heardAt);
  }

  /**
   * Chooses the next batch, and returns its last index: at most {@code last}, and less than nextIndex
   * if too much is in flight. An entry that is larger than a batch travels alone.
   */
  long nextBatch(String follower, long last) {
    NavigableMap<Long, Long> inFlight = byName.get(follower).inFlight;
    long end = raft.nextIndex.get(follower) - 1;
    inFlight.headMap(raft.matchIndex.get(follower), true).clear(); // acknowledged
    inFlight.tailMap(end, false).clear(); // refused, and sent again now
    long most = raft.options.batchBytes();
    if (inFlight.values().stream().mapToLong(Long::longValue).sum() >= MOST_BATCHES * most) {
      return end;
    }
    long bytes = bytes(raft.log.get(++end).request());
    for (; end < last; end++) {
      long more = bytes + bytes(raft.log.get(end + 1).request());
      if (more > most) {
        break;
      }
      bytes = more;
    }
    inFlight.put(end, bytes);
    return end;
  }
}
