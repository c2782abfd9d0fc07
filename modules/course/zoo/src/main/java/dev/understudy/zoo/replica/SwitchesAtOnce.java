package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/**
 * R1 with SYNC: switches to the requested mode at once, without waiting until acknowledged writes
 * satisfy the new mode, too.
 */
public final class SwitchesAtOnce extends Replica {
  public SwitchesAtOnce() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean isJoint() {
        return false;
      }
    });
  }
}
