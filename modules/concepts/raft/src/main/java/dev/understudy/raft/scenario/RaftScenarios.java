package dev.understudy.raft.scenario;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.fault.Fault.Broken;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftNode.State;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Stories about {@link RaftNode}. */
public final class RaftScenarios {
  static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);
  static final Duration SOON = ELECTION_TIMEOUT.multipliedBy(20);
  static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine

  private RaftScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        new Scenario(
                "raft-broken-links",
                "If only one node reaches a majority, it becomes the leader and stays the leader",
                RaftScenarios::brokenLinks)
            .onlyInVirtualTime("its leader must never stall for 150 ms"),
        new Scenario(
            "raft-failover",
            "A leader crashes, another one is elected, and every acknowledged write is there",
            RaftScenarios::failover),
        new Scenario(
            "raft-figure-7",
            "Whatever the logs of its followers hold, a new leader makes them equal to its own",
            FigureSeven::play),
        figureEight(() -> new RaftNode(ELECTION_TIMEOUT, 1)));
  }

  /** Figure 8 with other nodes, which must replicate one entry at a time. */
  public static Scenario figureEight(Supplier<? extends RaftNode> nodes) {
    return new Scenario(
            "raft-figure-8",
            "An entry of an earlier term is stored by a majority, and is overwritten all the same",
            cluster -> FigureEight.play(cluster, nodes))
        .onlyInVirtualTime("it stops a leader between two steps that are 5 ms apart");
  }

  private static Verdict failover(Cluster cluster) {
    cluster.start(() -> new RaftNode(ELECTION_TIMEOUT), "athens", "byzantium", "cyrene");
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "ball"));
    String first = cluster.awaitLeader();
    cluster.crash(first);
    Duration crashed = cluster.now();
    Outcome<String> read = cluster.await(alice.get("toy"));
    long millis = cluster.now().minus(crashed).toMillis();
    List<String> others =
        cluster.members().stream().filter(node -> !node.equals(first)).toList();
    return new Verdict(
        read.equals(Outcome.ok("ball")),
        first + " crashed, " + leader(cluster, others) + " leads, and alice was answered after "
            + millis + " ms: " + read);
  }

  /**
   * All links break except those of one follower. The old leader still reaches that one, and its
   * heartbeats would keep it from an election for good; so it must notice itself that no majority
   * replies. The others must not depose the new leader again and again.
   */
  private static Verdict brokenLinks(Cluster cluster) {
    List<String> nodes = List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");
    cluster.start(() -> new RaftNode(ELECTION_TIMEOUT), nodes.toArray(String[]::new));
    Client alice = cluster.client("alice");
    cluster.await(alice.put("toy", "0"));
    String old = leader(cluster, nodes);
    String centre = old.equals("cyrene") ? "delphi" : "cyrene";
    for (String one : nodes) {
      for (String other : nodes) {
        if (one.compareTo(other) < 0 && !one.equals(centre) && !other.equals(centre)) {
          cluster.begin(new Broken(one, other));
        }
      }
    }
    Duration broken = cluster.now();
    cluster.runUntil(() -> leader(cluster, nodes).equals(centre), SOON);
    long millis = cluster.now().minus(broken).toMillis();
    long term = state(cluster, centre).currentTerm();
    int writes = 20;
    for (int i = 1; i <= writes; i++) {
      cluster.await(alice.put("toy", "" + i));
      cluster.runFor(ELECTION_TIMEOUT);
    }
    boolean isStable =
        leader(cluster, nodes).equals(centre) && state(cluster, centre).currentTerm() == term;
    return new Verdict(
        isStable,
        old + " led; " + centre + ", which alone reaches a majority, leads after " + millis
            + " ms, and " + writes + " writes later " + (isStable ? "still" : "no longer"));
  }

  /** The leader that all of these follow; "" if they do not agree on one. */
  static String leader(Cluster cluster, List<String> nodes) {
    List<String> leaders =
        nodes.stream().map(node -> state(cluster, node).leader()).distinct().toList();
    return leaders.size() == 1 ? leaders.getFirst() : "";
  }

  static State state(Cluster cluster, String node) {
    return cluster.state(node, State.class);
  }
}
