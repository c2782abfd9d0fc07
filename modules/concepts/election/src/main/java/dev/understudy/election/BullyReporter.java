package dev.understudy.election;

import dev.understudy.cluster.live.Glance;
import dev.understudy.cluster.live.Peek;
import dev.understudy.cluster.live.Reporter;
import java.util.List;
import java.util.Optional;

/** Tells a live picture what the bullies call their epochs. They trace their roles themselves. */
sealed class BullyReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends BullyReporter {}

  @Override
  public Optional<Glance> describe(Peek peek, List<String> keys) {
    if (peek.node() instanceof BullyNode) {
      return Optional.of(peek.below(BullyNode.class).glance());
    } else if (peek.node() instanceof TermBullyNode) {
      Peek subclass = peek.below(TermBullyNode.class);
      return Optional.of(subclass.glance().inTerms().withLog(subclass.log()));
    }
    return Optional.empty();
  }
}
