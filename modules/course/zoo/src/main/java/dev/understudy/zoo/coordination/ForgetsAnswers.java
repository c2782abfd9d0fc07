package dev.understudy.zoo.coordination;

import dev.understudy.coordination.CoordinationNode;
import dev.understudy.zoo.coordination.chaos.LockSubject;

/** Takes a request that is repeated for another one. */
public final class ForgetsAnswers extends CoordinationNode {
  /** A node as {@link LockSubject} makes them. */
  public ForgetsAnswers() {
    super(LockSubject.ELECTION_TIMEOUT);
  }

  @Override
  protected boolean remembers() {
    return false;
  }
}
