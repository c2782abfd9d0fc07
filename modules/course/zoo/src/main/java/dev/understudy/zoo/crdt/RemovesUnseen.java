package dev.understudy.zoo.crdt;

import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;

/**
 * Z21: treats an element that a peer does not have as removed by that peer. So do tools that
 * synchronise two folders without remembering their earlier content.
 */
public final class RemovesUnseen extends CrdtNode<OrSet> {
  public RemovesUnseen() {
    super(OrSet.EMPTY);
  }

  @Override
  protected OrSet merge(OrSet mine, OrSet received) {
    return mine.merge(new OrSet(received.additions(), received.merge(mine).context()));
  }
}
