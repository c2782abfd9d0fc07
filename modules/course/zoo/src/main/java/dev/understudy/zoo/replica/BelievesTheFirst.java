package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/**
 * R1 removed: a replica that lost its disk accepts the epoch of the first one that answers, which
 * may not have heard of the epoch that the replica itself had promised.
 */
public final class BelievesTheFirst extends Replica {
  public BelievesTheFirst() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected int answersNeeded(int others) {
        return 1;
      }
    });
  }
}
