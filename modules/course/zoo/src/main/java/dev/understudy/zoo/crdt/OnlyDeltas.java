package dev.understudy.zoo.crdt;

import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;

/** D1 removed: sends each change once and relies on the network, which loses some. */
public final class OnlyDeltas extends CrdtNode<OrSet> {
  public OnlyDeltas() {
    super(OrSet.EMPTY);
  }

  @Override
  protected void gossip() {}
}
