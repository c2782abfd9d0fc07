package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Node;

/** All that the engine calls in a protocol. {@link Node} has these methods, and describes them. */
public interface NodeHooks {
  HandlerTable handlers();

  void onStart();

  void endOfTurn();

  void checkInvariants();

  boolean speaksBeforeFlush();

  boolean mayLeaveDuringSync(Record message);
}
