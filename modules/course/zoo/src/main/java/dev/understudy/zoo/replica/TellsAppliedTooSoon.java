package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R2: says that it has applied what it has only flushed. */
public final class TellsAppliedTooSoon extends Replica {
  public TellsAppliedTooSoon() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected long toldApplied(long applied, long flushed) {
        return flushed;
      }
    });
  }
}
