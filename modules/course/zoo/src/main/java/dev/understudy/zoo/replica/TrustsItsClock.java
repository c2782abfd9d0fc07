package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadRules;

/** V2: makes no allowance for a slow clock. */
public final class TrustsItsClock extends Replica {
  public TrustsItsClock() {
    super(Mode.QUORUM, SemiSync.DEFAULT, new RulesOfReads(new ReadRules(1)));
  }
}
