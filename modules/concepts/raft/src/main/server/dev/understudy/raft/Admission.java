package dev.understudy.raft;

import dev.understudy.cluster.Position;
import dev.understudy.raft.ServerMessage.Join;
import dev.understudy.raft.ServerMessage.Welcome;
import java.util.List;

/**
 * How a member with an empty disk enters a running cluster, also under a name that was used before.
 *
 * <p>It may have forgotten votes and entries, so it neither votes nor acknowledges. It waits until a
 * leader confirms that this name is a learner, on which no majority depends. From then on it votes
 * only for logs that reach the position of that confirmation. So a candidate that has missed the
 * removal of its predecessor cannot take it for the old voter.
 */
final class Admission {
  /**
   * How this disk came into the cluster.
   *
   * @param founders the first voters; empty unless it is one of them
   * @param admitted the position at which it was welcomed; null while it waits for that
   */
  record Origin(List<String> founders, Position admitted) {}

  private final RaftServer raft;
  private Origin origin; // durable
  private long nonce; // volatile: a welcome for an earlier start does not count

  Admission(RaftServer raft) {
    this.raft = raft;
  }

  // The new member

  void begin(Origin saved, long newNonce) {
    origin = saved;
    nonce = newNonce;
  }

  boolean isWaiting() {
    return origin.admitted() == null;
  }

  boolean mayVoteFor(long lastIndex, long lastTerm) {
    Position least = origin.admitted();
    return !isWaiting()
        && (lastTerm > least.epoch() || (lastTerm == least.epoch() && lastIndex >= least.index()));
  }

  void askToJoin(String leader) {
    raft.host.send(leader, new Join(nonce));
  }

  void onWelcome(String leader, Welcome welcome) {
    if (isWaiting() && welcome.nonce() == nonce) {
      origin = new Origin(List.of(), welcome.position());
      raft.observeTerm(welcome.position().epoch()); // earlier leaders may count it as the old voter
      raft.host.save(origin);
      raft.host.trace(ServerNote.ADMITTED.with(leader));
    }
  }

  // Leader

  /** Confirms its leadership first: a deposed leader may not know that the learner was promoted. */
  void onJoin(String node, Join join) {
    if (raft.isLeader() && isLearner(node)) {
      raft.followers.reset(node);
      raft.reads.whenConfirmed(() -> {
        if (raft.isLeader() && isLearner(node)) {
          raft.host.send(node, new Welcome(join.nonce(), raft.position()));
        }
      });
    }
  }

  boolean isLearner(String node) {
    return raft.membership.latest().learners().contains(node);
  }
}
