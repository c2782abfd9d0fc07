package dev.understudy.zoo.quorum;

import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;

/** Z14: acknowledges a copy before its disk has it. */
public final class KeeperAcksBeforeFlush extends Keeper {
  public KeeperAcksBeforeFlush(Rules rules) {
    super(rules);
  }

  @Override
  protected boolean speaksBeforeFlush() {
    return true;
  }
}
