package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1 with SYNC: decides on the new mode before earlier writes satisfy it. */
public final class DecidesTooSoon extends Replica {
  public DecidesTooSoon() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean isSafe(long reached, long begun) {
        return true;
      }
    });
  }
}
