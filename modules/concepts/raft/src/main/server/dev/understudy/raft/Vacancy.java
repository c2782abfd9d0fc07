package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.raft.RaftNode.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Shortens the time without a leader, as clients see it. Safety depends on nothing here. */
final class Vacancy {
  /** Less than a client waits for an answer. */
  static final Duration LONGEST_HOLD = Duration.ofMillis(150);

  private static final Duration FIRST_CAMPAIGNS = Duration.ofMillis(250); // from one to the next

  private record Held(String client, Request request) {}

  private final RaftServer raft;
  private final List<Held> held = new ArrayList<>(); // volatile: their clients ask again

  Vacancy(RaftServer raft) {
    this.raft = raft;
  }

  /**
   * Campaigns without waiting for the election timeout if the leader's process has ended. The voters
   * take turns in a fixed order, so that they do not split the vote. If the hint is wrong, those that
   * still hear the leader refuse the pre-vote.
   */
  void onConnectionRefused(String member) {
    if (raft.role != Role.FOLLOWER || !member.equals(raft.leader)) {
      return;
    }
    raft.leader = "";
    long before = raft.voters.stream()
        .filter(voter -> !voter.equals(member) && voter.compareTo(raft.self()) < 0)
        .count();
    Duration delay = raft.options.electionTimeout().multipliedBy(1 + 5 * before).dividedBy(20);
    raft.host.setTimer("election", delay, raft::onElectionTimeout);
  }

  /**
   * A new cluster has no leader to wait for, so its first voter campaigns until a term begins. Its
   * pre-votes disturb nobody if the others have a leader already.
   */
  void hurryFirstElection() {
    if (raft.currentTerm == 0 && raft.voters.indexOf(raft.self()) == 0) {
      raft.onElectionTimeout();
      raft.host.setTimer("first election", FIRST_CAMPAIGNS, this::hurryFirstElection);
    }
  }

  /** Keeps a request while no leader is known, so that its client learns of the next one at once. */
  void hold(String client, Request request) {
    if (held.isEmpty()) {
      raft.host.setTimer("vacancy", LONGEST_HOLD, this::release);
    }
    held.add(new Held(client, request));
  }

  void endOfTurn() {
    if (!held.isEmpty() && raft.hasLeader()) {
      release();
    }
  }

  private void release() {
    List<Held> due = List.copyOf(held);
    held.clear();
    for (Held one : due) {
      if (raft.hasLeader()) {
        raft.onRequest(one.client(), one.request());
      } else {
        raft.host.send(one.client(), new NotLeader(one.request().sequence(), ""));
      }
    }
  }
}
