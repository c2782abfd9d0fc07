package dev.understudy.raft;

import dev.understudy.cluster.live.Glance;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.Peek;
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
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    return peek.node() instanceof RaftNode node
        ? Optional.of(glance(peek, node, index -> tallied(node.log.get(index))))
        : Optional.empty();
  }

  static Glance glance(Peek peek, RaftNode node, LongFunction<WriteTally.Entry> entryAt) {
    return peek.below(RaftNode.class)
        .glance()
        .orRole(node.role.name().toLowerCase(Locale.ROOT).replace('_', '-'), node.currentTerm)
        .inTerms()
        .withLog(LogShape.of(node.log, RaftMessage.Entry::term))
        .withData(peek.tally().count(node.log.start(), node.log.lastIndex(), entryAt));
  }

  static WriteTally.Entry tallied(RaftMessage.Entry entry) {
    return WriteTally.Entry.of(entry.term(), entry.request());
  }
}
