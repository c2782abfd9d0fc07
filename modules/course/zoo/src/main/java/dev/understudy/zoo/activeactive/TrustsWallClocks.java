package dev.understudy.zoo.activeactive;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import java.time.Duration;

/** C7 removed: the wall clock of the node that accepts a write decides, as in Cassandra. */
final class TrustsWallClocks extends ActiveActiveNode {
  TrustsWallClocks(ConflictStrategy strategy, Duration maxOffset) {
    super(LastWriterWins.BY_WALL_CLOCK, maxOffset);
  }
}
