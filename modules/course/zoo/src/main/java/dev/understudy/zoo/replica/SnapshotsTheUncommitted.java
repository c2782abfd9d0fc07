package dev.understudy.zoo.replica;

import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.ShortLogged;

/** S4: takes a snapshot of everything that it has applied, committed or not. */
public final class SnapshotsTheUncommitted extends ShortLogged {
  public SnapshotsTheUncommitted() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean mayStandFor(long index, long committed) {
        return true;
      }
    });
  }
}
