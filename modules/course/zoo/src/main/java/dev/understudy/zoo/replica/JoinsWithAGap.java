package dev.understudy.zoo.replica;

import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.ShortLogged;

/** R4: appends the first entries that arrive after a snapshot, even if some are missing. */
public final class JoinsWithAGap extends ShortLogged {
  public JoinsWithAGap() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean fits(boolean isThere, boolean isEmpty) {
        return isThere || isEmpty;
      }
    });
  }
}
