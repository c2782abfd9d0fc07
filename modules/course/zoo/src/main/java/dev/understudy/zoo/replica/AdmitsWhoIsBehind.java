package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/**
 * R1 with SYNC: takes a follower back into the configuration when it has what this leader knows to be
 * committed. After a restart that is nothing.
 */
public final class AdmitsWhoIsBehind extends Replica {
  public AdmitsWhoIsBehind() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected boolean hasCaughtUp(long flushed, long committed, long ledFrom) {
        return flushed >= committed;
      }
    });
  }
}
