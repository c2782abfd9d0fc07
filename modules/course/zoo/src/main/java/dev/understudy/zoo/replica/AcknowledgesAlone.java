package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1 removed: claims to be in mode QUORUM, and acknowledges what only its own disk has. */
public final class AcknowledgesAlone extends Replica {
  public AcknowledgesAlone() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected int copies(Mode mode, int members, int followers) {
        return 1;
      }
    });
  }
}
