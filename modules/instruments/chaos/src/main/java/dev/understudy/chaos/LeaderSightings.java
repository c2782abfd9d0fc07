package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Notices a promise about {@link Cluster#leaders} that holds only because the nodes call their leader
 * something else, or trace no role at all.
 */
final class LeaderSightings {
  /** Nodes that trace only these use our words, and really had no leader. */
  private static final List<String> NOT_ELECTED = List.of("follower", "candidate");

  private final Set<String> roles = new TreeSet<>();
  private boolean isAskedFor;

  /** Checks a promise, and notes whether it asks for the leaders. */
  void watch(Cluster cluster, Runnable check) {
    long before = EngineAccess.callsOfLeaders(cluster);
    check.run();
    isAskedFor |= EngineAccess.callsOfLeaders(cluster) > before;
  }

  void afterRun(Cluster cluster) {
    if (isAskedFor && !hasSeenLeader()) {
      for (TraceEvent event : cluster.trace().events()) {
        if (event instanceof TraceEvent.RoleChanged changed) {
          roles.add(changed.role());
        }
      }
    }
  }

  /** Why the runs so far prove nothing; empty if they do. */
  List<String> doubts() {
    if (!isAskedFor || hasSeenLeader() || (!roles.isEmpty() && NOT_ELECTED.containsAll(roles))) {
      return List.of();
    }
    return List.of(
        "a promise asks for leaders(), but no node has led in any run, and the nodes traced "
            + (roles.isEmpty() ? "no role" : "only the roles " + roles)
            + ". Call traceRole(\"leader\", term) in the node that leads, or let the promise read the nodes"
            + " with cluster.read");
  }

  private boolean hasSeenLeader() {
    return roles.stream().anyMatch(NodeView::isLeading);
  }
}
