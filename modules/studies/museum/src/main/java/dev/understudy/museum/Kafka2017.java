package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Kafka until KIP-101 was implemented in 2017: followers truncate their logs too far.
 */
final class Kafka2017 {
  static final Incident INCIDENT = new Incident(
      "kafka-2017",
      2017,
      "A follower that truncates its log to what it knows to be committed removes too much",
      "Apache Kafka, KIP-101, \"Alter Replication Protocol to use Leader Epoch rather than High"
          + " Watermark for Truncation\"",
      "This is a flaw in the protocol, and not one outage. A follower learns that an entry"
          + " is committed one round after it has stored it. A follower that restarted removed all"
          + " entries that it did not know to be committed, to fetch them again. If the leader"
          + " failed just then and that follower took over, committed entries were lost.",
      "Since Kafka 0.11, entries carry the epoch of their leader, and a follower asks the"
          + " leader where its own last epoch ends before it truncates.",
      "Our replicas truncate whenever a new epoch begins, so one crash is enough. They wait"
          + " for a majority, where Kafka waits for its in-sync replicas.",
      new Telling(
          "a new epoch truncates logs to the local commit index",
          cluster -> replay(cluster, TruncatingReplica::new)),
      new Telling(
          "only entries that differ from the leader's are removed",
          cluster -> replay(cluster, () -> new Replica(Mode.QUORUM))));

  private Kafka2017() {}

  private static Harm replay(Cluster cluster, Supplier<Replica> replicas) {
    cluster.start(replicas, "athens", "byzantium", "cyrene");
    Operator controller = cluster.join("controller", new Operator());
    Writers writers = new Writers(cluster, "alice", "bob", "carol");
    writers.writeFor(Duration.ofSeconds(1));
    writers.writeAndWait();
    cluster.crash("athens"); // before the followers know that the last writes are committed
    controller.promoteAfter(Duration.ofMillis(500));
    writers.writeFor(Duration.ofSeconds(1));
    return writers.lost();
  }

  private static final class TruncatingReplica extends Replica {
    TruncatingReplica() {
      super(Mode.QUORUM);
    }

    @Override
    protected void obey(long epoch, String leader) {
      if (epoch > state().epoch()) {
        cutFrom(state().committed() + 1);
      }
      super.obey(epoch, leader);
    }
  }
}
