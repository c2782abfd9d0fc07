package dev.understudy.zoo.replica;

import dev.understudy.replica.ReplicaRules;
import dev.understudy.replica.Snapshot;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.ShortLogged;

/** S3: takes the first chunk of a snapshot for the whole snapshot. */
public final class InstallsHalfASnapshot extends ShortLogged {
  public InstallsHalfASnapshot() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected boolean isWhole(Snapshot snapshot) {
        return true;
      }
    });
  }
}
