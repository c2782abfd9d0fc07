package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.Map;
import java.util.TreeMap;

/** Judges the roles that nodes trace. Term 0 stands for a protocol without terms. */
final class OneLeader {
  private final Cluster cluster;
  private final Map<String, Long> terms = new TreeMap<>(); // the latest one, by node
  private final Map<Long, String> leaders = new TreeMap<>(); // the first one, by term
  private final Map<String, String> words = new TreeMap<>(); // "term" or "epoch", by node

  OneLeader(Cluster cluster) {
    this.cluster = cluster;
    cluster.listen(event -> {
      if (event instanceof TraceEvent.RoleChanged change) {
        terms.put(change.node(), change.epoch());
      }
    });
  }

  void check() {
    leaders.remove(0L); // without terms, only those count that lead now
    for (String leader : cluster.leaders()) {
      long term = terms.getOrDefault(leader, 0L);
      String first = leaders.computeIfAbsent(term, none -> leader);
      if (first.equals(leader)) {
        continue;
      } else if (term == 0) {
        throw new InvariantBroken(
            "one node leads at a time", first + " and " + leader + " both lead");
      }
      String word = words.computeIfAbsent(leader, this::termName);
      throw new InvariantBroken(
          "each " + word + " has one leader",
          first + " and " + leader + " both won " + word + " " + term);
    }
  }

  private String termName(String node) {
    return cluster.view().nodes().stream()
        .filter(view -> view.name().equals(node))
        .findFirst()
        .orElseThrow()
        .termName();
  }
}
