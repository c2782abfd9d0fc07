package dev.understudy.election;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import java.util.List;
import java.util.Optional;

/** Tells a live picture what the bullies call their epochs. They trace their roles themselves. */
sealed class BullyReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends BullyReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    if (inspected.node() instanceof BullyNode) {
      return Optional.of(inspected.below(BullyNode.class).summary());
    } else if (inspected.node() instanceof TermBullyNode node) {
      InspectedNode subclass = inspected.below(TermBullyNode.class);
      return Optional.of(
          subclass.summary().orRole("follower", node.term).inTerms().withLog(subclass.log()));
    }
    return Optional.empty();
  }
}
