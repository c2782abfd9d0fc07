package dev.understudy.zoo.raft.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.explorer.Act;
import dev.understudy.explorer.Bounds;
import dev.understudy.explorer.Moment;
import dev.understudy.explorer.Subject;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.zoo.raft.VotesForAnybody;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** All nodes restart while one lacks an acknowledged write: who can win the election? */
public final class RaftStory {
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");

  private RaftStory() {}

  /** Our nodes, and a broken twin that is caught within the same bounds. */
  public static List<Subject> all() {
    return List.of(
        of(
            "raft",
            "a term has one leader, and it has every acknowledged write",
            () -> new RaftNode(RaftProtocol.ELECTION_TIMEOUT)),
        of(
            "votes-for-anybody",
            "broken twin: a Raft node votes for a candidate whose log is behind",
            VotesForAnybody::new));
  }

  private static Subject of(String name, String moral, Supplier<RaftNode> nodes) {
    return new Subject(
        name,
        moral,
        cluster -> open(cluster, nodes),
        List.of(RaftStory::leadersAreSafe),
        new Bounds(60, 0, 1, 2, false));
  }

  /** A follower misses the write. It restarts first, so it is the first to campaign. */
  private static List<Act> open(Cluster cluster, Supplier<RaftNode> nodes) {
    cluster.start(nodes, NODES.toArray(String[]::new));
    cluster.runFor(Duration.ofSeconds(1));
    String stale = cluster.state("cyrene", State.class).role() == Role.LEADER ? "athens" : "cyrene";
    cluster.isolate(stale);
    cluster.await(cluster.client("alice").put("toy", "here"));
    NODES.forEach(cluster::crash);
    cluster.heal();
    cluster.restart(stale);
    cluster.runFor(RaftProtocol.ELECTION_TIMEOUT.minusMillis(10));
    NODES.stream().filter(node -> !node.equals(stale)).forEach(cluster::restart);
    cluster.runFor(Duration.ofMillis(5));
    return List.of();
  }

  private static String leadersAreSafe(Moment moment) {
    Map<Long, String> leaders = new TreeMap<>(); // by term
    for (String node : NODES) {
      State state = moment.state(node, State.class);
      if (state.role() == Role.LEADER) {
        String rival = leaders.put(state.currentTerm(), node);
        if (rival != null) {
          return "RF1 Election Safety — but " + rival + " and " + node + " lead the same term";
        }
        if (state.log().stream().allMatch(entry -> entry.request() == null)) {
          return "RF4 Leader Completeness — but " + node + " leads without alice's write";
        }
      }
    }
    return "";
  }
}
