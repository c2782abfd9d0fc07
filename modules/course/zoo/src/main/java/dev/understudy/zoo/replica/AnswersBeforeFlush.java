package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;

/** R3 with ASYNC: a leader answers before its own disk has the entry. */
public final class AnswersBeforeFlush extends Replica {
  public AnswersBeforeFlush() {
    super(Mode.ASYNC);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return state().isLeading();
  }
}
