package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** Z1: commits entries of earlier epochs by counting their copies. */
public final class CommitsEarlierEpochs extends Replica {
  public CommitsEarlierEpochs() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean isOurs(long epochOfEntry, long epoch) {
        return true;
      }
    });
  }

  @Override
  protected int mostEntriesPerAppend() {
    return 1;
  }
}
