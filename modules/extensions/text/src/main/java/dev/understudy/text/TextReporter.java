package dev.understudy.text;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import java.util.List;
import java.util.Optional;

/** Shows a live picture the log of a {@link TextNode}, whose entries have no terms. */
sealed class TextReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends TextReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    if (inspected.node() instanceof TextNode node) {
      return Optional.of(
          inspected.below(TextNode.class).summary().withLog(LogShape.of(node.log, delta -> 0)));
    }
    return Optional.empty();
  }
}
