package dev.understudy.election;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A time during which a node took itself for the leader, or coordinator, of a term. Read from a
 * trace, so it serves every protocol that traces its roles.
 *
 * @param node the leader
 * @param term its term; 0 in a protocol without terms
 * @param from when it began
 * @param to when it stepped down or crashed; the end of the trace if it did not
 */
public record Leadership(String node, long term, Duration from, Duration to) {
  /**
   * Every leadership of a trace, in the order in which they began.
   *
   * @throws IllegalArgumentException if the trace has forgotten its oldest roles
   */
  public static List<Leadership> of(Trace trace) {
    trace.requireHistory("who led when");
    List<Leadership> all = new ArrayList<>();
    SortedMap<String, Leadership> standing = new TreeMap<>(); // by node
    Duration now = Duration.ZERO;
    for (TraceEvent event : trace.events()) {
      now = Duration.ofNanos(event.atNanos());
      if (event instanceof RoleChanged change) {
        Leadership before = standing.get(change.node());
        boolean leads = change.role().equals("leader") || change.role().equals("coordinator");
        if (before != null && !(leads && before.term() == change.epoch())) {
          all.add(standing.remove(change.node()).until(now));
        }
        if (leads) {
          standing.putIfAbsent(
              change.node(), new Leadership(change.node(), change.epoch(), now, now));
        }
      } else if (event instanceof FaultBegan fault && fault.kind() == FaultKind.CRASH) {
        for (String node : fault.nodes()) {
          if (standing.containsKey(node)) {
            all.add(standing.remove(node).until(now));
          }
        }
      }
    }
    for (Leadership last : standing.values()) {
      all.add(last.until(now));
    }
    all.sort(Comparator.comparing(Leadership::from));
    return List.copyOf(all);
  }

  private Leadership until(Duration end) {
    return new Leadership(node, term, from, end);
  }

  /** How long two or more of these overlapped. */
  public static Duration together(List<Leadership> all) {
    Duration together = Duration.ZERO;
    Duration covered = Duration.ZERO; // up to here, there was at least one
    for (Leadership next : all) {
      Duration end = next.to().compareTo(covered) < 0 ? next.to() : covered;
      if (end.compareTo(next.from()) > 0) {
        together = together.plus(end.minus(next.from()));
      }
      covered = next.to().compareTo(covered) > 0 ? next.to() : covered;
    }
    return together;
  }
}
