package dev.understudy.zoo.activeactive;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import java.time.Duration;

/** C8 removed: with an empty disk, a node uses the numbers of its first writes again. */
final class KeepsItsName extends ActiveActiveNode {
  KeepsItsName(ConflictStrategy strategy, Duration maxOffset) {
    super(strategy, maxOffset);
  }

  @Override
  protected String replica() {
    return self() + "/1";
  }
}
