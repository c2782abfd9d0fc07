package dev.understudy.zoo.activeactive;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.HybridTime;
import java.time.Duration;

/** C1 and C3 removed: the clock knows only the times that it issued since the last start. */
final class ForgetsTimes extends ActiveActiveNode {
  ForgetsTimes(ConflictStrategy strategy, Duration maxOffset) {
    super(strategy, maxOffset);
  }

  @Override
  protected void observe(HybridTime time) {}
}
