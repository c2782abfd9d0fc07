package dev.understudy.replication.zoo;

import dev.understudy.replication.Mode;
import dev.understudy.replication.Replica;
import dev.understudy.replication.Rules;

/**
 * R1 with SYNC: switches to the requested mode at once, without waiting until acknowledged writes
 * satisfy the new mode, too.
 */
public final class SwitchesAtOnce extends Replica {
  public SwitchesAtOnce() {
    super(Mode.SYNC, new Rules() {
      @Override
      protected boolean isJoint() {
        return false;
      }
    });
  }
}
