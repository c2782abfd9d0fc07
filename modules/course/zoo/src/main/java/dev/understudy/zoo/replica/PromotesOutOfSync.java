package dev.understudy.zoo.replica;

import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage.Standing;
import java.util.SortedMap;

/**
 * R1 with SYNC: if no in-sync member answers, promotes any that does (Kafka: unclean leader
 * election).
 */
public final class PromotesOutOfSync extends Operator {
  @Override
  protected SortedMap<String, Standing> mayLead(SortedMap<String, Standing> standings) {
    SortedMap<String, Standing> candidates = super.mayLead(standings);
    return candidates.isEmpty() ? standings : candidates;
  }
}
