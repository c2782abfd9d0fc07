package dev.understudy.raft;

import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.LogShape;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.internal.live.Reporter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows a live picture the role, the term and the log of a {@link RaftNode}. */
sealed class RaftReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends RaftReporter {}

  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    if (peek.node() instanceof RaftNode node) {
      return Optional.of(peek.below(RaftNode.class)
          .glance()
          .orRole(node.role.name().toLowerCase(Locale.ROOT).replace('_', '-'), node.currentTerm)
          .inTerms()
          .withLog(LogShape.of(node.log, RaftMessage.Entry::term)));
    }
    return Optional.empty();
  }
}
