package dev.understudy.zoo.replica.standby;

import dev.understudy.replication.standby.Label;

/** R5: compares beats and indexes without looking at the epoch. */
public final class ForgetsTheEpoch extends NarrowStandby {
  public ForgetsTheEpoch(String... upstreams) {
    super(new Indexes(), upstreams);
  }

  /** The rules without epochs, also for the members, which feed standbys. */
  public static final class Indexes extends NarrowRules {
    @Override
    protected boolean mayFeed(Label upstream, Label downstream) {
      return upstream.epoch() != downstream.epoch() || super.mayFeed(upstream, downstream);
    }

    @Override
    protected boolean holds(long epoch, long index, long downstreamEpoch, long downstreamIndex) {
      return index >= downstreamIndex;
    }
  }
}
