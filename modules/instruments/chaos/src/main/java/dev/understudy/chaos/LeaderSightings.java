package dev.understudy.chaos;

import static java.util.function.Predicate.not;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.Roles;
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
  private final Set<String> roles = new TreeSet<>(); // traced, or in a field at the end of a run
  private boolean isAskedFor;
  private boolean hasSeenLeader;

  /** Checks a promise, and notes whether it asks for the leaders. */
  void watch(Cluster cluster, Runnable check) {
    long before = EngineAccess.callsOfLeaders(cluster);
    check.run();
    isAskedFor |= EngineAccess.callsOfLeaders(cluster) > before;
  }

  void afterRun(Cluster cluster) {
    if (!isAskedFor || hasSeenLeader) {
      return;
    }
    for (TraceEvent event : cluster.trace().events()) {
      if (event instanceof TraceEvent.RoleChanged changed) {
        roles.add(changed.role());
        hasSeenLeader |= NodeView.isLeading(changed.role());
      }
    }
    cluster.view().nodes().stream()
        .map(NodeView::role)
        .filter(not(String::isEmpty))
        .forEach(roles::add);
  }

  /** Why the runs so far prove nothing; empty if they do. */
  List<String> doubts() {
    boolean isLeaderless = !roles.isEmpty() && roles.stream().allMatch(Roles::isSubordinate);
    if (!isAskedFor || hasSeenLeader || isLeaderless) {
      return List.of();
    }
    return List.of(
        "a promise asks for leaders(), but no node has traced a leading role in any run. They had "
            + (roles.isEmpty() ? "no role" : "the roles " + roles)
            + ". Call traceRole(\"leader\", term) in the node that leads, or let the promise read the nodes"
            + " with cluster.read");
  }
}
