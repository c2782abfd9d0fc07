package dev.understudy.replication.suite;

import dev.understudy.cluster.Node;
import dev.understudy.replication.standby.Standby;

/** Runs the suite of the exercise on cascading and catch-up with our own standby. */
class StandbyCascadingTest extends CascadingStandbySuite {
  @Override
  protected Node standby(String... upstreams) {
    return new Standby(upstreams);
  }

  @Override
  protected View view(Record state) {
    Standby.State seen = (Standby.State) state;
    return new View(seen.upstream(), seen.bound(), seen.log());
  }
}
