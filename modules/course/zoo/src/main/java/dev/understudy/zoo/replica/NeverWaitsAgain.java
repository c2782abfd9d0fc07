package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import java.time.Duration;

/** R1 with SEMI_SYNC: never waits for its followers again after it continued alone. */
public final class NeverWaitsAgain extends Replica {
  public NeverWaitsAgain() {
    super(Mode.SEMI_SYNC, new SemiSync(1, Duration.ofMillis(300)), new ReplicaRules() {
      @Override
      protected boolean waitsAgain(boolean hasCaughtUp) {
        return false;
      }
    });
  }
}
