package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1 with SYNC: acknowledges by the old mode alone until it decides on the new one. */
public final class AcknowledgesByTheOldMode extends Replica {
  public AcknowledgesByTheOldMode() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean isJointAtOnce() {
        return false;
      }
    });
  }
}
