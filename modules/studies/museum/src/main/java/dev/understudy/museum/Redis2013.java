package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;

/**
 * Redis Sentinel, May 2013: a leader in the minority acknowledges writes that are then destroyed.
 */
final class Redis2013 {
  static final Incident INCIDENT = new Incident(
      "redis-2013",
      2013,
      "A leader in the minority acknowledges writes that the next leader destroys",
      "Kyle Kingsbury, \"Jepsen: Redis\", 18 May 2013",
      "In a test, five Redis nodes were split into two and three. The leader, on the"
          + " smaller side, went on acknowledging writes, and the Sentinels on the other side"
          + " promoted a second one. When the partition healed, the first was demoted and lost"
          + " what only its side had: 1,126 of 1,998 acknowledged writes.",
      "The author advises using Redis with failover only for data that may be lost, such as"
          + " a cache.",
      "One operator stands for the Sentinels, and two clients for five. Waiting for a"
          + " majority is our repair, and not a setting of Redis.",
      new Telling(
          "a write is acknowledged by the leader alone", cluster -> replay(cluster, Mode.ASYNC)),
      new Telling(
          "a write is acknowledged by a majority", cluster -> replay(cluster, Mode.QUORUM)));

  private Redis2013() {}

  private static Harm replay(Cluster cluster, Mode mode) {
    cluster.start(() -> new LogReplica(mode), "athens", "byzantium", "cyrene", "delphi", "ephesus");
    Operator sentinels = cluster.join("sentinels", new Operator());
    Writers writers = new Writers(cluster, "alice", "bob");
    writers.writeFor(Duration.ofSeconds(1));
    cluster.partition("athens byzantium alice", "cyrene delphi ephesus bob sentinels");
    sentinels.promoteAfter(Duration.ofSeconds(1));
    writers.writeFor(Duration.ofSeconds(5));
    cluster.heal();
    writers.writeFor(Duration.ofSeconds(1));
    return writers.lost();
  }
}
