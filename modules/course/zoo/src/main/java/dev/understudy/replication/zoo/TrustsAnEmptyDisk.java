package dev.understudy.replication.zoo;

import dev.understudy.replication.Mode;
import dev.understudy.replication.Replica;
import dev.understudy.replication.Rules;

/**
 * R1 removed: a replica that lost its disk remains a voting member, without the entries for which
 * it was counted.
 */
public final class TrustsAnEmptyDisk extends Replica {
  public TrustsAnEmptyDisk() {
    super(Mode.QUORUM, new Rules() {
      @Override
      protected boolean mustRejoin() {
        return false;
      }
    });
  }
}
