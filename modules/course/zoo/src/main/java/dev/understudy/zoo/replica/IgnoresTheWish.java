package dev.understudy.zoo.replica;

import dev.understudy.replica.Durability;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;

/** R1: acknowledges by its mode, and ignores the durability that a client requests. */
public final class IgnoresTheWish extends Replica {
  public IgnoresTheWish() {
    super(Mode.ASYNC, new ReplicaRules() {
      @Override
      protected Durability kept(Durability wish) {
        return null;
      }
    });
  }
}
