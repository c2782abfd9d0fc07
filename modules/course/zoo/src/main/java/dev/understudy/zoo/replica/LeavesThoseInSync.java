package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1 with SYNC: switches to a weaker mode while only in-sync members have what SYNC promised. */
public final class LeavesThoseInSync extends Replica {
  public LeavesThoseInSync() {
    super(Mode.SYNC, new ReplicaRules() {
      @Override
      protected Mode between(Mode from, Mode to) {
        return to == Mode.SYNC ? Mode.QUORUM : to;
      }
    });
  }
}
