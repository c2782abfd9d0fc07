package dev.understudy.testkit;

import dev.understudy.chaos.Sometimes;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.TraceEvent;

/** Counts the failovers of a run. Elections before the first result do not count: they can lose nothing. */
final class Failovers {
  static final String SEEN = "another member takes over";

  private String leader = "";
  private boolean hasResult;

  Failovers(Cluster cluster, Sometimes sometimes) {
    cluster.listen(event -> {
      if (event instanceof TraceEvent.RoleChanged now && NodeView.isLeading(now.role())) {
        if (hasResult && !now.node().equals(leader)) {
          sometimes.saw(SEEN);
        }
        leader = now.node();
      }
    });
  }

  /** The client has got the result of a command. */
  void onResult() {
    hasResult = true;
  }
}
