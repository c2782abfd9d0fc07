package dev.understudy.replication.standby;

import dev.understudy.replica.ReplicaData;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.reads.ReadRules;

/** The rules of a tree of standbys, one per method, so that a broken twin can omit exactly one. */
public class TreeRules {
  /**
   * Whether a replica with the first label may feed one with the second. No downstream has a better
   * label than its upstream, so there is no cycle.
   */
  protected boolean mayFeed(Label upstream, Label downstream) {
    return upstream.isBetterThan(downstream);
  }

  /**
   * The last entry that downstreams get. Entries that are not committed may be removed by the next
   * leader.
   */
  protected long fedUpTo(long committed, long lastIndex) {
    return committed;
  }

  /**
   * Whether an upstream that ends with this entry has everything that a downstream has. The later
   * epoch decides, because its leader has all entries that were committed before.
   */
  protected boolean holds(long epoch, long index, long downstreamEpoch, long downstreamIndex) {
    return epoch > downstreamEpoch || epoch == downstreamEpoch && index >= downstreamIndex;
  }

  /** The position at which entries from an upstream are appended. */
  protected Append placed(Append append, ReplicaData data) {
    return append;
  }

  /**
   * The label of a standby after a restart, until it gets a better one. It must not be worse than
   * one that it sent before, because replicas with that label may still follow it.
   */
  protected Label remembered(Label told) {
    return told;
  }

  /** The maximum number of entries under way to one downstream. Further entries stay in the log. */
  protected int mostEntriesUnderWay() {
    return 1024;
  }

  /**
   * The number of beats that a standby saves its label ahead, so that not every beat costs a flush.
   */
  protected int beatsAhead() {
    return 10;
  }

  /** The rules by which a standby answers readers. */
  protected ReadRules reads() {
    return new ReadRules();
  }
}
