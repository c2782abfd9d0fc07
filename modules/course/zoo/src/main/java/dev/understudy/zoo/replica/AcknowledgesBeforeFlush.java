package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;

/** Z14: followers acknowledge entries before their disk has them. */
public final class AcknowledgesBeforeFlush extends Replica {
  public AcknowledgesBeforeFlush() {
    this(Mode.QUORUM);
  }

  public AcknowledgesBeforeFlush(Mode mode) {
    super(mode);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return true;
  }
}
