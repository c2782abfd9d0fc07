package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.zoo.replica.chaos.ReadsSubject;

/** V2: a leader that does not ask a majority whether it still leads. */
public final class NeedsNoMajority extends Replica {
  public NeedsNoMajority() {
    super(
        Mode.QUORUM, SemiSync.DEFAULT, new RulesOfReads(new ReadRules(ReadsSubject.SLOWEST_CLOCK) {
          @Override
          protected boolean isConfirmed(int confirming, int members) {
            return true;
          }
        }));
  }
}
