package dev.understudy.display.internal.scene;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.display.internal.scene.Scene.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What happened before the end of an arrow, in Lamport's sense. A lost message counts if it was
 * meant for a node of that past, since its absence may be the cause.
 *
 * @param messages their ids
 * @param until for each node, the time of its last event in that past
 */
public record Causes(Set<Long> messages, Map<String, Long> until) {
  public static Causes of(Message arrow, Trace trace) {
    Causes past = new Causes(new HashSet<>(Set.of(arrow.id())), new HashMap<>());
    past.until.put(arrow.to(), arrow.end());
    for (int i = trace.events().size() - 1; i >= 0; i--) {
      TraceEvent event = trace.events().get(i);
      if (event instanceof Sent e && past.messages.contains(e.id())) {
        past.until.putIfAbsent(e.from(), e.atNanos());
      } else if (event instanceof Delivered e && past.has(e.to(), e.atNanos())) {
        past.messages.add(e.id());
      } else if (event instanceof Dropped e && past.has(e.to(), e.atNanos())) {
        past.messages.add(e.id());
      }
    }
    return past;
  }

  public boolean has(String node, long at) {
    return at <= until.getOrDefault(node, -1L);
  }
}
