package dev.understudy.zoo.replica;

import dev.understudy.cluster.Position;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.zoo.replica.chaos.ReadsSubject;
import java.util.List;

/** V1: answers at once, whatever the reader has seen. */
public final class ForgetsWhatWasSeen extends Replica {
  public ForgetsWhatWasSeen() {
    super(
        Mode.QUORUM, SemiSync.DEFAULT, new RulesOfReads(new ReadRules(ReadsSubject.SLOWEST_CLOCK) {
          @Override
          protected List<Position> mustHold(List<Position> seen) {
            return List.of();
          }
        }));
  }
}
