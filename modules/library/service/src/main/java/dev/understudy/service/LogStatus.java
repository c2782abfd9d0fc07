package dev.understudy.service;

import dev.understudy.cluster.Node;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replica.Status;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * How far a member has come in the replicated log, in terms that both protocols have.
 *
 * @param votes false while it is a learner, or rejoins after the loss of its disk
 * @param details the protocol's own status
 */
record LogStatus(boolean votes, long lastIndex, long appliedIndex, Record details) {
  /** Asks the node of a member. Empty for a user's own protocol. */
  static Future<Optional<LogStatus>> of(String name, Node node) {
    if (node instanceof Replica replica) {
      return replica
          .status()
          .map(status -> Optional.of(new LogStatus(
              !status.role().equals("joining"), status.lastIndex(), status.applied(), status)));
    }
    if (node instanceof RaftServer server) {
      RaftServer.Status status = server.status();
      boolean votes = !status.isJoining() && status.members().voters().contains(name);
      return Future.succeededFuture(
          Optional.of(new LogStatus(votes, status.lastIndex(), status.commitIndex(), status)));
    }
    return Future.succeededFuture(Optional.empty());
  }

  Optional<Status> replica() {
    return details instanceof Status status ? Optional.of(status) : Optional.empty();
  }

  Optional<RaftServer.Status> raft() {
    return details instanceof RaftServer.Status status ? Optional.of(status) : Optional.empty();
  }

  /** False if the node itself knows that it has lost its leader. */
  boolean hasLeader() {
    return raft().map(RaftServer.Status::isReady).orElse(true);
  }
}
