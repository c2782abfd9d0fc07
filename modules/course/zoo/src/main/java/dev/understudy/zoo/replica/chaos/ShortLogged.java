package dev.understudy.zoo.replica.chaos;

import dev.understudy.replica.LogBounds;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;

/** A replica with a very short log, which sends its snapshots in chunks of a few characters. */
public class ShortLogged extends Replica {
  private static final LogBounds SHORT = new LogBounds(8, 2, 20, 1);

  /** Ours. */
  public ShortLogged(Mode mode, SemiSync semiSync) {
    super(mode, semiSync);
  }

  /** Creates a replica with other rules, for a broken twin. */
  protected ShortLogged(Mode mode, ReplicaRules rules) {
    super(mode, rules);
  }

  /** Creates a replica with other rules and these settings for SEMI_SYNC, for a broken twin. */
  protected ShortLogged(Mode mode, SemiSync semiSync, ReplicaRules rules) {
    super(mode, semiSync, rules);
  }

  @Override
  protected LogBounds logBounds() {
    return SHORT;
  }
}
