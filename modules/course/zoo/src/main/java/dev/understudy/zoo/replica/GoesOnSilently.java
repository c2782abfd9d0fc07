package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import java.time.Duration;

/** R1 with SEMI_SYNC: waits for no follower, and does not report it. */
public final class GoesOnSilently extends Replica {
  public GoesOnSilently() {
    super(Mode.SEMI_SYNC, new SemiSync(1, Duration.ofMillis(300)), new ReplicaRules() {
      @Override
      protected int copies(Mode mode, int members, int followers) {
        return mode == Mode.SEMI_SYNC ? 1 : super.copies(mode, members, followers);
      }
    });
  }
}
