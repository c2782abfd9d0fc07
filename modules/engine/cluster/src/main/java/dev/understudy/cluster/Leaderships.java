package dev.understudy.cluster;

import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last leadership of each node, which tells a successor from a leader that was deposed. */
final class Leaderships {
  /** A leadership that began later has a higher number. */
  private record Leadership(long number, long epoch) {}

  private final Map<String, Leadership> last = new TreeMap<>();
  private long begun;

  /** A leader that repeats its role, also after a restart, goes on with its old leadership. */
  synchronized void onRole(RoleChanged role) {
    Leadership before = last.get(role.node());
    if (NodeView.isLeading(role.role()) && (before == null || before.epoch() != role.epoch())) {
      last.put(role.node(), new Leadership(++begun, role.epoch()));
    }
  }

  /** A successor's epoch can be the lower one, if nobody has heard of the old leader's last. */
  synchronized boolean succeeds(RoleChanged leader, RoleChanged old) {
    return leader.epoch() >= old.epoch() || numberOf(leader) > numberOf(old);
  }

  /**
   * True if one of the peers has led a later epoch, and one of the witnesses has reached it. A later
   * epoch alone says nothing, because a candidate that is cut off counts up too.
   */
  synchronized boolean isDeposed(
      RoleChanged leader, List<String> peers, List<RoleChanged> witnesses) {
    long reached =
        witnesses.stream().mapToLong(RoleChanged::epoch).reduce(leader.epoch(), Math::max);
    return peers.stream()
        .map(last::get)
        .anyMatch(
            other -> other != null && leader.epoch() < other.epoch() && other.epoch() <= reached);
  }

  private long numberOf(RoleChanged leader) {
    return last.get(leader.node()).number();
  }
}
