package dev.understudy.zoo.replica;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;

/** Z7: truncates its log to its own commit index in a new epoch, as Kafka once did. */
public final class CutsToCommitted extends Replica {
  public CutsToCommitted() {
    super(Mode.QUORUM);
  }

  @Override
  protected void obey(long number, String leader) {
    if (number > state().epoch()) {
      cutFrom(state().committed() + 1);
    }
    super.obey(number, leader);
  }
}
