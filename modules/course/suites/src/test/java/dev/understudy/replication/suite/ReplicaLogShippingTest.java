package dev.understudy.replication.suite;

import dev.understudy.cluster.Node;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;

/** Runs the suite of the exercise on log shipping with our own replica. */
class ReplicaLogShippingTest extends LogShippingSuite {
  @Override
  protected Node replica() {
    return new Replica(Mode.ASYNC);
  }

  @Override
  protected View view(Record state) {
    Replica.State seen = (Replica.State) state;
    return new View(seen.role().equals("leader"), seen.log(), seen.committed(), seen.content());
  }

  @Override
  protected Limits limits() {
    return new Limits(256, 4096);
  }
}
