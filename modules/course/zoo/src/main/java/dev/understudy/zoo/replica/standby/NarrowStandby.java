package dev.understudy.zoo.replica.standby;

import dev.understudy.replica.LogBounds;
import dev.understudy.replication.standby.Standby;
import dev.understudy.replication.standby.TreeRules;

/**
 * A correct standby with a short log, which feeds others by {@link NarrowRules}, or by broken
 * rules.
 */
public class NarrowStandby extends Standby {
  public NarrowStandby(String... upstreams) {
    this(new NarrowRules(), upstreams);
  }

  NarrowStandby(TreeRules rules, String... upstreams) {
    super(rules, upstreams);
  }

  @Override
  protected LogBounds logBounds() {
    return NarrowRules.SHORT_LOG;
  }
}
