package dev.understudy.replication.internal;

import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.LogShape;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.internal.live.Reporter;
import dev.understudy.replication.HostNode;
import dev.understudy.replication.ReplicaData;
import dev.understudy.replication.ReplicaLog;
import dev.understudy.replication.lesson.LogReplica;
import java.util.List;
import java.util.Optional;

/** Shows a live picture the log of a replica, and the role of a follower that has traced none. */
public final class ReplicaReporter implements Reporter {
  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    if (peek.node() instanceof LogReplica) {
      return Optional.of(withRole(peek).withLog(peek.log()));
    }
    if (peek.node() instanceof HostNode
        && peek.field(HostNode.class, "data") instanceof ReplicaData data) {
      ReplicaLog log = data.log();
      LogShape shape = LogShape.of(log.base(), log.lastIndex(), log::epochAt);
      return Optional.of(peek.glance().withLog(shape));
    }
    return Optional.empty();
  }

  private static Glance withRole(Peek peek) {
    Glance glance = peek.glance();
    var epoch = (LogReplica.Epoch) peek.field(LogReplica.class, "epoch");
    return glance.role().isTraced()
        ? glance
        : glance.withRole(new Glance.Role("follower", epoch.number(), false, false));
  }
}
