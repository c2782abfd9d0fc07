package dev.understudy.raft;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.live.WriteTally;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;

/** Shows a live picture the role, the term and the log of a {@link RaftNode}. */
sealed class RaftReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends RaftReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    return inspected.node() instanceof RaftNode node
        ? Optional.of(summary(inspected, node, index -> tallied(node.log.get(index))))
        : Optional.empty();
  }

  static NodeSummary summary(
      InspectedNode inspected, RaftNode node, LongFunction<WriteTally.Entry> entryAt) {
    return inspected
        .below(RaftNode.class)
        .summary()
        .orRole(node.role.name().toLowerCase(Locale.ROOT).replace('_', '-'), node.currentTerm)
        .inTerms()
        .withLog(LogShape.of(node.log, RaftMessage.Entry::term))
        .withData(inspected.tally().count(node.log.start(), node.log.lastIndex(), entryAt));
  }

  static WriteTally.Entry tallied(RaftMessage.Entry entry) {
    return WriteTally.Entry.of(entry.term(), entry.request());
  }
}
