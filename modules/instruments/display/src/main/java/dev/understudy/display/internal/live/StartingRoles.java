package dev.understudy.display.internal.live;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.control.PictureSource;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Looks at each node after its first turn, also after a restart. A trace has only changes of roles,
 * so it does not say as what a node has started. Looking does not change the run.
 */
public final class StartingRoles {
  private final Reporters reporters = new Reporters();
  private final Map<String, Integer> starting = new TreeMap<>(); // the incarnation, by node
  private final List<NodeSummary> starts = new ArrayList<>();

  /** Watches a cluster in virtual time that has no nodes yet. */
  public void watch(Cluster cluster) {
    PictureSource nodes = EngineAccess.of(cluster);
    cluster.listen(event -> {
      if (event instanceof TraceEvent.Started start && !start.client()) {
        starting.put(start.node(), start.incarnation());
      }
    });
    cluster.afterEachTurn(() -> {
      if (!starting.isEmpty()) {
        nodes.look(reporters.reader()).forEach(answer -> answer.onSuccess(this::onSummary));
      }
    });
  }

  /** A summary for each start of each node so far. */
  public List<NodeSummary> starts() {
    return List.copyOf(starts);
  }

  private void onSummary(NodeSummary summary) {
    if (starting.remove(summary.name(), summary.node().incarnation())) {
      starts.add(summary);
    }
  }
}
