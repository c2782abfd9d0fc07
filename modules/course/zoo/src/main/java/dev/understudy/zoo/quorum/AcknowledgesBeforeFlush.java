package dev.understudy.zoo.quorum;

import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;

/** Z14: acknowledges a copy before its disk has it. */
public final class AcknowledgesBeforeFlush extends Keeper {
  public AcknowledgesBeforeFlush(Rules rules) {
    super(rules);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return true;
  }
}
