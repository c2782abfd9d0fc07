package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.EncodedMachine.LocalError;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Keeps a command that overflows the stack or the heap from stopping every member. Such an error
 * depends on the JVM, so a member cannot simply take it for the answer.
 *
 * <p>A leader is the first to apply an entry of its own term. If that fails, it rebuilds its state and
 * appends a withdrawal. No member learns that the entry is committed unless it has the withdrawal too,
 * so all skip the entry. If the withdrawal is lost with its leader, the command stands.
 */
final class Withdrawals {
  private static final String TOPIC = "raft withdrawal"; // names its warning and its timer

  private record Withdrawal(long index, String reason) {}

  private final RaftServer raft;

  // Volatile, and read again from the log: the committed ones, by the index that they withdraw.
  private final NavigableMap<Long, Withdrawal> byEntry = new TreeMap<>();

  // Volatile on leaders.
  private long pendingIndex; // of the last withdrawal that this leader appended
  private long triedIndex; // the entry that it withdraws: those before it may have been answered

  Withdrawals(RaftServer raft) {
    this.raft = raft;
  }

  // All members

  /** Commits up to this index with {@link RaftNode#commit}, unless a withdrawal is on its way. */
  void commit(long index, LongConsumer commit) {
    if (isPending() && index < pendingIndex) {
      return;
    }
    long before = raft.commitIndex;
    readLog(before, index);
    try {
      commit.accept(index);
    } catch (LocalError error) {
      withdraw(raft.commitIndex, before, error);
    }
  }

  /** Finds the withdrawals in a committed part of the log. */
  void readLog(long after, long last) {
    byEntry.values().removeIf(withdrawal -> withdrawal.index() <= raft.log.start());
    for (long index = after + 1; index <= last; index++) {
      Request request = raft.log.get(index).request();
      if (RequestKind.of(request) == RequestKind.WITHDRAWAL) {
        byEntry.put(request.sequence(), new Withdrawal(index, Encoding.unpack(request.command())));
      }
    }
  }

  /** The answer to the entry at this index, if it must not be applied. */
  Optional<Answer> answerAt(long index) {
    return Optional.ofNullable(byEntry.get(index)).map(found -> Answer.refused(found.reason()));
  }

  // Leader

  void becomeLeader() {
    pendingIndex = 0;
    triedIndex = 0;
  }

  boolean isPending() {
    return raft.isLeader() && pendingIndex > raft.commitIndex;
  }

  /** The commit index for a message after which a follower has the log up to {@code last}. */
  long commitIndexFor(long last) {
    long known = Math.min(raft.commitIndex, last);
    long safe = known;
    for (long entry : byEntry.descendingKeySet()) {
      if (entry <= safe && safe < byEntry.get(entry).index()) {
        safe = entry - 1;
      }
    }
    return safe < known ? safe : raft.commitIndex;
  }

  /** If any member may have applied the entry and answered it, this one can only stop. */
  private void withdraw(long index, long before, LocalError error) {
    boolean isFirst = raft.isLeader() && raft.termAt(index) == raft.currentTerm;
    if (!isFirst || index <= triedIndex || !raft.snapshots.rebuild(before)) {
      throw error;
    }
    String reason = ApplyFailure.refusal(error.getCause()).text();
    triedIndex = index;
    pendingIndex =
        raft.propose(new Request("", index, Encoding.pack(reason), RequestKind.WITHDRAWAL.wish));
    raft.monitor.warn(TOPIC, "entry " + index + " is withdrawn, because " + reason);
    raft.host.setTimer("withdrawn", Duration.ZERO, () -> {}); // a sole voter commits in this turn
    raft.host.setTimer(TOPIC, raft.options.electionTimeout(), () -> {
      raft.monitor.clear(TOPIC);
      if (error.getCause() instanceof LinkageError && isDispensable()) {
        throw error; // a class is missing or broken until this process ends
      }
    });
  }

  /** True if no other voter needs this one for a majority. */
  private boolean isDispensable() {
    long current = raft.voters.stream()
        .filter(voter -> raft.matchIndex.getOrDefault(voter, 0L) >= pendingIndex)
        .count();
    return raft.isLeader() && (raft.voters.size() == 1 || current > raft.voters.size() / 2);
  }
}
