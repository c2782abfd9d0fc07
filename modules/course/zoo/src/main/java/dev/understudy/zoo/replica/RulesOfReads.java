package dev.understudy.zoo.replica;

import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.reads.ReadRules;

/** The usual rules of a replica, with these rules for reads. */
public final class RulesOfReads extends ReplicaRules {
  private final ReadRules reads;

  public RulesOfReads(ReadRules reads) {
    this.reads = reads;
  }

  @Override
  protected ReadRules reads() {
    return reads;
  }
}
