package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.EncodedMachine.Decoded;
import dev.understudy.raft.EncodedMachine.Unreadable;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * Applies the convoys that a leader of 2.0.0 of this library has appended. That release skipped the writes
 * after long results, and the client sent them again. No log says which ones, so a replay must find the
 * same lengths: those of encoded results, and of the texts of {@link ApplyFailure}.
 *
 * <p>The application's next release may have other lengths, so a snapshot soon covers such an entry.
 */
final class OldConvoys {
  private static final int MAX_RESULTS = 512 << 10; // characters, after which the rest is skipped

  private final RaftServer raft;

  // Volatile, and found again by the replay of the log.
  private long appliedIndex; // of the last such entry
  private Duration compactedAt; // null until the first snapshot of this start

  OldConvoys(RaftServer raft) {
    this.raft = raft;
  }

  Answer apply(Request entry, long index) {
    List<String> texts = Convoys.textsIn(entry);
    SortedMap<Integer, Decoded> writes =
        Convoys.decode(entry, texts, raft.machine::decodeInOldConvoy);
    appliedIndex = index;
    ConvoyAnswer answer = ConvoyAnswer.empty(texts.size());
    long length = 0;
    for (int place : writes.keySet()) {
      if (length > MAX_RESULTS) {
        checkRelease(index);
        break;
      }
      Answer result = writes.get(place).apply();
      length += result.length();
      answer.addWrite(place, result);
    }
    return answer.whole();
  }

  /** A release that has not written the entry cannot tell whether a write that it skips was acknowledged. */
  private void checkRelease(long index) {
    ReleaseTable then = raft.releases.committed();
    Readings<?, ?> own = raft.machine.readings;
    boolean wasLast = then.last().map(own.own::equals).orElse(true)
        && Math.max(1, then.number()) == Math.max(1, own.number);
    if (!wasLast
        && then.members().keySet().stream().noneMatch(it -> then.runs(it, own.own, own.number))) {
      throw Unreadable.doubt(
          raft.self() + " would skip commands of entry " + index + ", which may be acknowledged",
          "another release of the application stored it with Understudy 2.0.0, and this one has long"
              + " results. Take a snapshot on each member before you deploy this one");
    }
  }

  /**
   * A leader of 2.0.0 keeps appending such entries. So after a snapshot the next one waits for an election
   * timeout, and for another with each MiB of state.
   */
  boolean needSnapshot() {
    int timeouts = 1 + (int) (raft.snapshots.bytes() >> 20);
    return appliedIndex > raft.snapshots.last().index()
        && (compactedAt == null || !raft.isWithin(timeouts, compactedAt));
  }

  void onCompacted() {
    compactedAt = raft.host.now();
  }
}
