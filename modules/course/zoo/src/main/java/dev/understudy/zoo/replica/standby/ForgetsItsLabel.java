package dev.understudy.zoo.replica.standby;

import dev.understudy.replication.standby.Label;

/** R7: forgets at a restart which label it told its downstreams. */
public class ForgetsItsLabel extends NarrowStandby {
  public ForgetsItsLabel(String... upstreams) {
    super(
        new NarrowRules() {
          @Override
          protected Label remembered(Label told) {
            return Label.NONE;
          }
        },
        upstreams);
  }
}
