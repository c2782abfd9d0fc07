package dev.understudy.zoo.replica.standby;

import dev.understudy.replication.standby.Label;

/** R7: feeds any replica that asks, and follows any replica that feeds it. */
public class FollowsAnybody extends NarrowStandby {
  public FollowsAnybody(String... upstreams) {
    super(
        new NarrowRules() {
          @Override
          protected boolean mayFeed(Label upstream, Label downstream) {
            return true;
          }
        },
        upstreams);
  }
}
