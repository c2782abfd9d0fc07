package dev.understudy.replica;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.live.WriteTally;
import dev.understudy.replication.Entry;
import java.util.List;
import java.util.Optional;

/** Shows a live picture the log of a {@link Replica}, a standby or another {@link HostNode}. */
sealed class ReplicaReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends ReplicaReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    if (inspected.node() instanceof HostNode node && node.host.data() != null) {
      ReplicaLog log = node.host.data().log();
      return Optional.of(inspected
          .below(HostNode.class)
          .summary()
          .withLog(LogShape.of(log.base(), log.lastIndex(), log::epochAt))
          .withData(inspected
              .tally()
              .count(log.base(), log.lastIndex(), index -> tallied(log.at(index)))));
    }
    return Optional.empty();
  }

  private static WriteTally.Entry tallied(Entry entry) {
    return WriteTally.Entry.of(entry.epoch(), entry.request());
  }
}
