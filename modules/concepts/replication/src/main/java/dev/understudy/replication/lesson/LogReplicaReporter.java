package dev.understudy.replication.lesson;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.live.WriteTally;
import dev.understudy.replication.Entry;
import java.util.List;
import java.util.Optional;

/** Shows a live picture the log of a {@link LogReplica}, and the role of one that has traced none. */
sealed class LogReplicaReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends LogReplicaReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    if (inspected.node() instanceof LogReplica node) {
      return Optional.of(inspected
          .below(LogReplica.class)
          .summary()
          .orRole("follower", node.epoch.number())
          .withLog(LogShape.of(node.log, Entry::epoch))
          .withData(
              inspected.tally().count(0, node.log.lastIndex(), index -> tallied(node, index))));
    }
    return Optional.empty();
  }

  private static WriteTally.Entry tallied(LogReplica node, long index) {
    Entry entry = node.log.get(index);
    return entry.request() != null && node.store.isWrite(entry.request())
        ? WriteTally.Entry.of(entry.epoch(), entry.request())
        : WriteTally.Entry.withoutWrite(entry.epoch());
  }
}
