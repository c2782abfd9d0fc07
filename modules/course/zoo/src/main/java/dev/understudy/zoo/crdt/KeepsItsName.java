package dev.understudy.zoo.crdt;

import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;

/** D3 removed: a node that has lost its disk numbers its changes from 1 again, under its old name. */
public final class KeepsItsName extends CrdtNode<OrSet> {
  public KeepsItsName() {
    super(OrSet.EMPTY);
  }

  @Override
  protected String replica() {
    return self();
  }
}
