package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/**
 * R1 removed: a replica that lost its disk remains a voting member, without the entries for which
 * it was counted.
 */
public final class TrustsAnEmptyDisk extends Replica {
  public TrustsAnEmptyDisk() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean mustRejoin() {
        return false;
      }
    });
  }
}
