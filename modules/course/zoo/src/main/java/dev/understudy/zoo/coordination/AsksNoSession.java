package dev.understudy.zoo.coordination;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.zoo.coordination.chaos.LockSubject;

/** Does what a client asks for, though its session has ended. */
public final class AsksNoSession extends CoordinationNode {
  /** A node as {@link LockSubject} makes them. */
  public AsksNoSession() {
    super(LockSubject.ELECTION_TIMEOUT);
  }

  @Override
  protected boolean mayAsk(Request request) {
    return true;
  }
}
