package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** O1 removed: promises an epoch to every operator that asks for it. */
public final class PromisesTwice extends Replica {
  public PromisesTwice() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean mayPromise(long surveyed, long epoch) {
        return surveyed >= epoch;
      }
    });
  }
}
