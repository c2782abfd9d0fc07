package dev.understudy.replication.lesson;

import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.internal.SurveyAnswers;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a {@link LogReplica} that lost its disk learns from its peers. It has forgotten the epochs
 * that it promised or led, and the entries that it acknowledged. Enough peers together remember
 * them (Liskov and Cowling, "Viewstamped Replication Revisited", §4.3).
 */
final class Rejoin {
  /** Saved, because after the next restart the disk is no longer empty, but may still lack entries. */
  record Rejoining(boolean isInProgress) {}

  /** Asks a peer for its epoch and the end of its log, on behalf of the disk with this number. */
  record PositionRequest(int disk) {}

  /** Answers a {@link PositionRequest}. */
  record PeerPosition(int disk, Standing standing) {}

  private final Mode mode;
  private final List<String> peers;

  // Volatile: after a restart it asks again.
  private final SortedMap<String, Standing> answers = new TreeMap<>();
  private long operatorsEpoch; // the last one that it promised to an operator

  Rejoin(Mode mode, List<String> peers) {
    this.mode = mode;
    this.peers = peers;
  }

  void onAnswer(String peer, Standing standing) {
    answers.put(peer, standing);
  }

  /** An operator begins a new epoch. A member may be repeating one that was replaced long ago. */
  void onPromise(String to, long epoch) {
    if (!peers.contains(to)) {
      operatorsEpoch = epoch;
    }
  }

  /** False if it may have promised a later epoch. It would give a replaced leader a majority. */
  boolean mayFollow(long epoch) {
    return (hasEnoughAnswers() || epoch == operatorsEpoch)
        && answers.values().stream().allMatch(peer -> peer.epoch() <= epoch);
  }

  /** True if this log again has every entry that the lost one may have helped to commit. */
  boolean isUpToDate(Standing own) {
    return hasEnoughAnswers()
        && !SurveyAnswers.of(answers, peers.size()).isAnyAheadOf(own.lastEpoch(), own.lastIndex());
  }

  boolean hasHeardFrom(String peer) {
    return answers.containsKey(peer);
  }

  private boolean hasEnoughAnswers() {
    int needed = switch (mode) {
      case ASYNC -> 1; // its acknowledgements commit nothing
      case SEMI_SYNC, QUORUM -> Mode.QUORUM.copies(peers.size() + 1, 1); // a majority
      case SYNC -> peers.size(); // nothing is committed without all of them anyway
    };
    return SurveyAnswers.of(answers, peers.size()).suffice(needed);
  }
}
