package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.zoo.replica.chaos.ReadsSubject;

/** V3: returns applied values that another leader may still replace. */
public final class ShowsUncommitted extends Replica {
  public ShowsUncommitted() {
    super(
        Mode.QUORUM, SemiSync.DEFAULT, new RulesOfReads(new ReadRules(ReadsSubject.SLOWEST_CLOCK) {
          @Override
          protected boolean mayShow(long index, long committed) {
            return true;
          }
        }));
  }
}
