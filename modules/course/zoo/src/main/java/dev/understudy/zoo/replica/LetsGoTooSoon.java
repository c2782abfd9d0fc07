package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/**
 * R1 with SYNC: switches the mode step by step, but satisfies the old one only until it has saved
 * the new configuration itself. A leader may still be promoted by the old one.
 */
public final class LetsGoTooSoon extends Replica {
  public LetsGoTooSoon() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean isJointUntilKnown() {
        return false;
      }
    });
  }
}
