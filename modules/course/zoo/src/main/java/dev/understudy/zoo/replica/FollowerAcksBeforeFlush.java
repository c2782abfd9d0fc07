package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;

/** Z14: followers acknowledge entries before their disk has them. */
public final class FollowerAcksBeforeFlush extends Replica {
  public FollowerAcksBeforeFlush() {
    this(Mode.QUORUM);
  }

  public FollowerAcksBeforeFlush(Mode mode) {
    super(mode);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return true;
  }
}
