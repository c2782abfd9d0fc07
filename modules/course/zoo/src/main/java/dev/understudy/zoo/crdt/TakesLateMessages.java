package dev.understudy.zoo.crdt;

import dev.understudy.crdt.TombstoneNode;

/**
 * D5 removed: merges a message that its sender sent before it had seen a removal whose tombstone
 * was dropped here.
 */
public final class TakesLateMessages extends TombstoneNode {
  @Override
  protected boolean isLate(State other) {
    return false;
  }
}
