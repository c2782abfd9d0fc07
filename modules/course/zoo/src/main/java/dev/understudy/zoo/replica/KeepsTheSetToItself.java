package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1 with SYNC: continues without a member before a majority knows that it is not in sync. */
public final class KeepsTheSetToItself extends Replica {
  public KeepsTheSetToItself() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean isKnown(int know, int members) {
        return true;
      }
    });
  }
}
