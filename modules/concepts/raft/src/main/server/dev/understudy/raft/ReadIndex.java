package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.ServerMessage.Confirm;
import dev.understudy.raft.ServerMessage.ConfirmReply;
import java.util.ArrayDeque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Linearizable reads without the log (thesis §6.4). The leader answers once a majority has confirmed,
 * after the read arrived, that there is no newer term, and once it has applied the entries that it
 * had then. These include the first entry of its term, and so all that earlier leaders committed.
 */
final class ReadIndex {
  /** A read that waits for this round of confirmations, or a later one, and for this entry. */
  private record Read(long round, long index, Runnable action) {}

  private final RaftServer raft;

  // Volatile on leaders.
  private final ArrayDeque<Read> waiting = new ArrayDeque<>();
  private final SortedMap<String, Long> confirmed = new TreeMap<>(); // the last round, by member
  private long round;

  ReadIndex(RaftServer raft) {
    this.raft = raft;
  }

  void answer(Request request, Supplier<Record> answer) {
    whenConfirmed(() -> raft.host.send(
        request.client(), raft.isLeader() ? answer.get() : new NotLeader(request.sequence(), "")));
  }

  /** Runs the action when it is safe to read, or when this member no longer leads. */
  void whenConfirmed(Runnable action) {
    waiting.add(new Read(round + 1, raft.log.lastIndex(), action));
  }

  /** All reads of a turn share one round. */
  void endOfTurn() {
    if (!waiting.isEmpty() && waiting.peekLast().round() > round) {
      beginRound();
    }
    while (!waiting.isEmpty() && (!raft.isLeader() || mayAnswer(waiting.peek()))) {
      waiting.poll().action().run();
    }
  }

  /** Heartbeats cannot serve: their replies do not say when they were asked for. */
  private void beginRound() {
    if (raft.isLeader() && !waiting.isEmpty()) {
      confirmed.put(raft.self(), ++round);
      raft.others.stream()
          .filter(raft.followers::isResponsive)
          .forEach(other -> raft.host.send(other, new Confirm(raft.currentTerm, round)));
      raft.host.setTimer("confirm", raft.options.electionTimeout().dividedBy(3), this::beginRound);
    }
  }

  private boolean mayAnswer(Read read) {
    long count = raft.voters.stream()
        .filter(voter -> confirmed.getOrDefault(voter, 0L) >= read.round())
        .count();
    return count > raft.voters.size() / 2 && read.index() <= raft.commitIndex;
  }

  void onConfirm(String leader, Confirm request) {
    raft.observeTerm(request.term());
    if (request.term() == raft.currentTerm && !raft.admission.isWaiting()) {
      raft.host.send(leader, new ConfirmReply(request.term(), request.round()));
    }
  }

  void onReply(String node, ConfirmReply reply) {
    if (reply.round() == CommitNotices.ROUND) {
      raft.commitNotices.onAsked(node);
    } else if (reply.term() == raft.currentTerm) {
      confirmed.merge(node, reply.round(), Math::max);
    }
  }
}
