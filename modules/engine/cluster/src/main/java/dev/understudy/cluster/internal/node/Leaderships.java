package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last leadership of each node, which tells a successor from a leader that was deposed. */
public final class Leaderships {
  /** A leadership that began later has a higher number. */
  private record Leadership(long number, long epoch) {}

  private final Map<String, Leadership> last = new TreeMap<>();
  private final Map<String, Long> firstNumbers = new TreeMap<>();
  private long begun;

  /** A leader that repeats its role, also after a restart, goes on with its old leadership. */
  synchronized void onRole(RoleChanged role) {
    Leadership before = last.get(role.node());
    if (NodeView.isLeading(role.role()) && (before == null || before.epoch() != role.epoch())) {
      last.put(role.node(), new Leadership(++begun, role.epoch()));
      firstNumbers.putIfAbsent(role.node(), begun);
    }
  }

  /** A successor's epoch can be the lower one, if nobody has heard of the old leader's last. */
  public synchronized boolean succeeds(RoleChanged leader, RoleChanged old) {
    return leader.epoch() >= old.epoch() || numberOf(leader) > numberOf(old);
  }

  /** True if the old leader had led before this one began, whatever it has done since. */
  public synchronized boolean hasReplaced(RoleChanged leader, RoleChanged old) {
    return numberOf(leader) > firstNumbers.get(old.node());
  }

  /**
   * True if a peer has taken over with a later epoch, which one of the witnesses has reached. A later
   * epoch alone says nothing: a candidate that is cut off counts up too, and shards count apart.
   *
   * @param old the leader whose successor is sought; it also deposes one that was promoted late
   */
  public synchronized boolean isDeposed(
      RoleChanged leader, String old, List<String> peers, List<RoleChanged> witnesses) {
    long reached =
        witnesses.stream().mapToLong(RoleChanged::epoch).reduce(leader.epoch(), Math::max);
    return peers.stream()
        .filter(last::containsKey)
        .filter(peer -> peer.equals(old) || last.get(peer).number() > numberOf(leader))
        .mapToLong(peer -> last.get(peer).epoch())
        .anyMatch(epoch -> leader.epoch() < epoch && epoch <= reached);
  }

  private long numberOf(RoleChanged leader) {
    return last.get(leader.node()).number();
  }
}
