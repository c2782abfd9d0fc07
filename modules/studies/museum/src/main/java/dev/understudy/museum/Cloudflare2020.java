package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Cloudflare, 2 November 2020: a node that does not reach the leader deposes it.
 */
final class Cloudflare2020 {
  private static final Duration TIMEOUT = Duration.ofMillis(200);

  static final Incident INCIDENT = new Incident(
      "cloudflare-2020",
      2020,
      "A node that does not reach a healthy leader deposes it",
      "Cloudflare, \"A Byzantine failure in the real world\", 27 November 2020; its postscript"
          + " withdraws the word Byzantine",
      "A switch failed in part for six minutes. One of three etcd nodes no longer reached"
          + " the leader, while the third reached both. The first kept calling elections, and etcd"
          + " took no writes. That set off the promotion of database replicas and a rebuild of the"
          + " others, and the API was impaired for six hours and 33 minutes.",
      "Cloudflare revisited the settings that make its databases fail over automatically.",
      "We model only the three Raft nodes, and the one that reaches both others wins an"
          + " election sooner or later. The pre-vote is our repair: a node first asks whether it"
          + " could win, and a node that hears from a leader says no.",
      new Telling(
          "a node that hears no leader calls an election at once",
          cluster -> replay(cluster, ImpatientNode::new)),
      new Telling(
          "it asks first whether it could win",
          cluster -> replay(cluster, () -> new RaftNode(TIMEOUT))));

  private Cloudflare2020() {}

  private static Harm replay(Cluster cluster, Supplier<RaftNode> nodes) {
    cluster.start(nodes, "athens", "byzantium", "cyrene");
    cluster.runUntil(() -> !leader(cluster).isEmpty(), Duration.ofSeconds(10));
    String leader = leader(cluster);
    String follower = leader.equals("athens") ? "byzantium" : "athens";
    Writers writers = new Writers(cluster, "alice");
    writers.writeFor(Duration.ofSeconds(1));
    cluster.begin(new Fault.Broken(leader, follower));
    writers.writeFor(Duration.ofSeconds(10));
    return writers.slowerThan(TIMEOUT);
  }

  private static String leader(Cluster cluster) {
    return cluster.state("athens", RaftNode.State.class).leader();
  }

  private static final class ImpatientNode extends RaftNode {
    ImpatientNode() {
      super(TIMEOUT);
    }

    @Override
    protected void onElectionTimeout() {
      startElection();
    }
  }
}
