package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.Set;
import java.util.TreeSet;

/**
 * Members that keep their writes in a form of their own. Any memory or saved record may hold a write,
 * so a loss is certain only when none is left. A crash also drops the messages of its node.
 */
final class OpaqueMembers {
  private final Cluster cluster;
  private final Ledger ledger;
  private final Set<String> savers = new TreeSet<>(); // have written to their present disk

  private OpaqueMembers(Cluster cluster, Ledger ledger) {
    this.cluster = cluster;
    this.ledger = ledger;
  }

  /** Looks for lost writes. Call it before the members start. */
  static void watch(Cluster cluster, Match match) {
    OpaqueMembers members = new OpaqueMembers(cluster, match.ledger());
    EngineAccess.of(cluster).listen(members::onEvent);
    match.promise(Harm.LOST_WRITE, members::findLosses);
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof TraceEvent.Saved saved) {
      savers.add(saved.node());
    } else if (event instanceof TraceEvent.FaultBegan fault
        && fault.kind() == TraceEvent.FaultKind.DISK) {
      savers.remove(fault.where());
    }
  }

  private void findLosses() {
    if (cluster.members().stream().noneMatch(this::mayHaveWrites)) {
      ledger.acknowledged().keySet().forEach(ledger::lose);
    }
  }

  private boolean mayHaveWrites(String member) {
    return cluster.isRunning(member) || savers.contains(member);
  }
}
