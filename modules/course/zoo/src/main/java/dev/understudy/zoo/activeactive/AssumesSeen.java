package dev.understudy.zoo.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.VersionVector;
import java.time.Duration;

/** C4 removed: a write replaces all that its node knows, also what its client has not read. */
final class AssumesSeen extends ActiveActiveNode {
  AssumesSeen(ConflictStrategy strategy, Duration maxOffset) {
    super(strategy, maxOffset);
  }

  @Override
  protected VersionVector seen(Context context) {
    return context.seen().merge(state().known());
  }
}
