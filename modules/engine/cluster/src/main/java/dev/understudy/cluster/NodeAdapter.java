package dev.understudy.cluster;

import dev.understudy.cluster.internal.node.HandlerTable;
import dev.understudy.cluster.internal.node.NodeHooks;

/** Lets the engine call the protected methods of a node, which only this package can reach. */
final class NodeAdapter implements NodeHooks {
  private final Node node;

  NodeAdapter(Node node) {
    this.node = node;
  }

  @Override
  public HandlerTable handlers() {
    return node.handlers().table;
  }

  @Override
  public void onStart() {
    node.onStart();
  }

  @Override
  public void endOfTurn() {
    node.endOfTurn();
  }

  @Override
  public void checkInvariants() {
    node.checkInvariants();
  }

  @Override
  public boolean speaksBeforeFlush() {
    return node.speaksBeforeFlush();
  }

  @Override
  public boolean mayLeaveDuringSync(Record message) {
    return node.mayLeaveDuringSync(message);
  }
}
