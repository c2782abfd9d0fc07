package dev.understudy.sockets;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.sim.SocketLayer.NodeEvent;
import dev.understudy.sim.World;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/** The last requests, answers and faults of a world, as the events of a trace. */
final class HttpLog {
  private static final int MAX_EVENTS = 20_000; // a message has two

  private final World world;
  private final Queue<TraceEvent> events = new ArrayDeque<>();
  private final Map<String, FaultBegan> faults = new TreeMap<>(); // in force, by node and kind
  private long ids;
  private long fingerprint;

  HttpLog(World world) {
    this.world = world;
  }

  Sent sent(String from, String to, String label) {
    return add(new Sent(world.nowNanos(), ++ids, from, to, label));
  }

  void delivered(Sent sent) {
    add(new Delivered(world.nowNanos(), sent.id(), sent.from(), sent.to(), sent.message()));
  }

  void dropped(Sent sent, String reason) {
    add(new Dropped(world.nowNanos(), sent.id(), sent.from(), sent.to(), sent.message(), reason));
  }

  /** A connection gets an arrow only if it fails. */
  void failedToConnect(long sinceNanos, String from, String to, String reason) {
    dropped(add(new Sent(sinceNanos, ++ids, from, to, "connect")), reason);
  }

  void note(String node, String remark) {
    add(new Noted(world.nowNanos(), node, remark));
  }

  void on(String node, NodeEvent event) {
    if (event != NodeEvent.PAUSED) {
      end(node, FaultKind.PAUSE);
    }
    switch (event) {
      case KILLED -> begin(node, FaultKind.CRASH, node + " is killed");
      case CRASHED -> begin(node, FaultKind.CRASH, node + " loses power");
      case RESTARTED -> end(node, FaultKind.CRASH);
      case PAUSED -> begin(node, FaultKind.PAUSE, node);
      case RESUMED -> {}
    }
  }

  void begin(String node, FaultKind kind, String detail) {
    faults.computeIfAbsent(
        node + " " + kind,
        key -> add(new FaultBegan(world.nowNanos(), ++ids, kind, List.of(node), detail)));
  }

  void end(String node, FaultKind kind) {
    FaultBegan began = faults.remove(node + " " + kind);
    if (began != null) {
      add(new FaultEnded(world.nowNanos(), began.fault(), kind, began.nodes()));
    }
  }

  /** Adds the hash of written bytes to the fingerprint. */
  void mix(int hash) {
    fingerprint = (fingerprint ^ hash) * 0x100000001B3L;
  }

  long fingerprint() {
    return fingerprint;
  }

  /** The events up to now, by time. */
  Trace trace() {
    return new Trace(
        world.seed(),
        events.stream().sorted(Comparator.comparingLong(TraceEvent::atNanos)).toList(),
        fingerprint);
  }

  private <E extends TraceEvent> E add(E event) {
    if (events.size() == MAX_EVENTS) {
      events.remove();
    }
    events.add(event);
    return event;
  }
}
