package dev.understudy.zoo.replica.standby;

import dev.understudy.replica.LogBounds;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.replication.standby.TreeRules;

/**
 * A correct member with a short log, which feeds standbys by {@link NarrowRules}, or by broken
 * rules.
 */
public final class NarrowReplica extends Replica {
  public NarrowReplica(Mode mode) {
    this(mode, new NarrowRules());
  }

  public NarrowReplica(Mode mode, TreeRules tree) {
    super(mode, new ReplicaRules() {
      @Override
      protected TreeRules tree() {
        return tree;
      }
    });
  }

  @Override
  protected LogBounds logBounds() {
    return NarrowRules.SHORT_LOG;
  }
}
