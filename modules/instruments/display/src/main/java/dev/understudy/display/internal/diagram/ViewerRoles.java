package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.Roles;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.display.internal.scene.Wording;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The roles in the page of a trace, from each node's start and in the words of its protocol. */
final class ViewerRoles {
  private record Start(String node, int incarnation) {}

  private final Wording wording;
  private final Map<Start, NodeSummary.Role> untraced = new HashMap<>();
  private final Set<String> withTerms = new HashSet<>();

  /** Takes the nodes as they were after their first turns, as far as that is known. */
  ViewerRoles(Trace trace, Wording wording, List<NodeSummary> starts) {
    this.wording = wording;
    Set<String> tracing = new HashSet<>();
    trace.events().stream()
        .filter(RoleChanged.class::isInstance)
        .forEach(event -> tracing.add(event.where()));
    for (NodeSummary start : starts) {
      NodeSummary.Role role = start.role();
      // If a protocol traces no changes, its first role would be shown long after it has ended.
      boolean isFollowed = tracing.contains(start.name())
          || !Collections.disjoint(tracing, start.node().peers());
      if (isFollowed && !role.isTraced() && !role.name().isEmpty()) {
        untraced.put(new Start(start.name(), start.node().incarnation()), role);
      }
      if (role.saysTerm()) {
        withTerms.add(start.name());
      }
    }
  }

  /** "term" or "epoch", as this node calls it. */
  String epochWord(String node) {
    return withTerms.contains(node) ? "term" : wording.epoch(node);
  }

  /** The role that begins with this event. */
  Optional<RoleChanged> takenAt(TraceEvent event) {
    return switch (event) {
      case RoleChanged change -> Optional.of(change);
      case Started start ->
        Optional.ofNullable(untraced.get(new Start(start.node(), start.incarnation())))
            .map(role -> new RoleChanged(start.atNanos(), start.node(), role.name(), role.term()));
      default -> Optional.empty();
    };
  }

  /** The text of an event at which this role begins. */
  String text(TraceEvent event, RoleChanged role) {
    String word = epochWord(role.node());
    boolean hasNoEpoch = word.equals("epoch") && role.epoch() == 0; // terms do count from 0
    String epoch = hasNoEpoch ? "" : " of " + word + " " + role.epoch();
    // Any other role may be a verb, such as "promote".
    boolean isNoun = NodeView.isLeading(role.role()) || Roles.isSubordinate(role.role());
    String name = isNoun ? role.role() : "the state \"" + role.role() + "\"";
    return event instanceof Started
        ? event.text() + (isNoun ? ", as " : ", in ") + name + epoch
        : (isNoun ? "becomes " : "enters ") + name + epoch;
  }
}
