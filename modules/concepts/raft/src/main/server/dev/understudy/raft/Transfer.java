package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.ServerMessage.TimeoutNow;
import java.util.Collections;
import java.util.Comparator;

/**
 * Leadership transfer (thesis §3.10). The leader takes no more requests, waits until its successor has
 * the whole log, and tells it to start an election. Nobody has to wait for a timeout.
 */
final class Transfer {
  private final RaftServer raft;

  // Volatile on leaders.
  private String successor = ""; // "" if no transfer is in progress
  private boolean isTold;
  private Request tried;

  Transfer(RaftServer raft) {
    this.raft = raft;
  }

  boolean isInProgress() {
    return !successor.isEmpty();
  }

  /**
   * The operator repeats its request until a leader answers. A leader tries once, or
   * a successor that is down would stop all writes for as long as the operator repeats.
   */
  void onHandOver(Request request, String node) {
    if (node.equals(raft.self()) || !raft.voters.contains(node) || request.equals(tried)) {
      raft.host.send(request.client(), answer(request, node));
    } else {
      successor = node;
      isTold = false;
      tried = request;
      raft.host.setTimer("transfer", raft.options.electionTimeout(), () -> successor = "");
    }
  }

  private Record answer(Request request, String node) {
    if (node.equals(raft.self())) {
      return raft.membership.describe(request);
    }
    String reason = raft.voters.contains(node)
        ? node + " did not take over within an election timeout: check that it runs and is ready"
        : node + " is not a voter: choose one of " + String.join(", ", raft.voters);
    return new Rejected(request.sequence(), reason);
  }

  void endOfTurn() {
    if (!raft.isLeader()) {
      successor = "";
    } else if (isInProgress()
        && !isTold
        && raft.matchIndex.get(successor) == raft.log.lastIndex()) {
      raft.host.send(successor, new TimeoutNow(raft.currentTerm));
      isTold = true;
    }
  }

  /** A leader that has removed itself spares the others the election timeout. */
  void resign() {
    String best = Collections.max(raft.voters, Comparator.comparing(raft.matchIndex::get));
    raft.host.send(best, new TimeoutNow(raft.currentTerm));
    raft.becomeFollower("");
  }

  /** Asks for no pre-votes: the others still hear their leader and would refuse. */
  void onTimeoutNow(String leader, TimeoutNow request) {
    if (request.term() == raft.currentTerm && raft.mayLead()) {
      raft.host.trace(ServerNote.TAKES_OVER.with(leader));
      raft.becomeFollower("");
      raft.startElection();
    }
  }
}
