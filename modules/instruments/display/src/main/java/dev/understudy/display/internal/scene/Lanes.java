package dev.understudy.display.internal.scene;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.display.internal.scene.Scene.Lane;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lanes of a trace: nodes in the order of their first start, then clients. */
public final class Lanes {
  /** The number of lanes that fit on a screen. */
  public static final int MOST = 6;

  private Lanes() {}

  /** The clients that make calls, unlike operators and other nodes beside the members. */
  public static Set<String> callers(Trace trace) {
    return trace.calls().stream().map(Trace.Call::client).collect(Collectors.toSet());
  }

  /**
   * Every lane that an event names. If the trace was cut with {@link Trace#between}, starts may be
   * missing; then the order is that of the first events.
   */
  public static List<Lane> of(Trace trace) {
    Map<String, Boolean> clients = new LinkedHashMap<>();
    trace.lanes().forEach(name -> clients.put(name, false));
    for (TraceEvent event : trace.events()) {
      names(event).forEach(name -> clients.putIfAbsent(name, false));
      if (isClient(event)) {
        clients.put(event.where(), true);
      }
    }
    Stream<Lane> nodes = clients.keySet().stream().filter(n -> !clients.get(n)).map(Lanes::node);
    Stream<Lane> others =
        clients.keySet().stream().filter(clients::get).map(n -> new Lane(n, true));
    return Stream.concat(nodes, others).toList();
  }

  private static Lane node(String name) {
    return new Lane(name, false);
  }

  private static boolean isClient(TraceEvent event) {
    return event instanceof ClientCalled
        || event instanceof ClientReturned
        || (event instanceof Started start && start.client());
  }

  private static Stream<String> names(TraceEvent event) {
    if (event instanceof Sent e) {
      return Stream.of(e.from(), e.to());
    } else if (event instanceof Delivered e) {
      return Stream.of(e.from(), e.to());
    } else if (event instanceof Dropped e) {
      return Stream.of(e.from(), e.to());
    } else if (event instanceof FaultBegan e) {
      return e.nodes().stream().filter(name -> !name.isEmpty());
    }
    return Stream.of(event.where()).filter(name -> !name.isEmpty());
  }
}
