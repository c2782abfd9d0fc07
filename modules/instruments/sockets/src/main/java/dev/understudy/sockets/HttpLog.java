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
import dev.understudy.sim.Disturbance;
import dev.understudy.sim.Disturbance.Traffic;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.SocketLayer.NodeEvent;
import dev.understudy.sim.World;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The last messages, connections and faults of a world, as the events of a trace. */
final class HttpLog {
  private static final int MAX_EVENTS = 20_000; // a message has two
  private static final int MAX_EVENTS_OF_A_FINDING = 1_000_000;

  /** {@code connection} may be null. Diagrams leave a detail out if it belongs to HTTP. */
  record Entry(TraceEvent event, Connection connection, boolean isDetail) {}

  /** The requests that have no answer, or whose answer was lost, by id. */
  final Map<Long, Sent> unanswered = new TreeMap<>();

  Consumer<Step> onStep; // null unless a search listens
  long requests;
  long answers;
  long otherMessages;

  private final World world;
  private final Queue<Entry> events = new ArrayDeque<>();
  private final Map<Object, FaultBegan> faults = new LinkedHashMap<>(); // those in force
  private int maxEvents = MAX_EVENTS;
  private int connections;
  private long ids;
  private long fingerprint;

  HttpLog(World world) {
    this.world = world;
  }

  /** For a run that a report shows: busy traffic must not push its faults out. */
  void keepMore() {
    maxEvents = MAX_EVENTS_OF_A_FINDING;
  }

  Connection newConnection() {
    return new Connection(++connections);
  }

  void step(String node, String words) {
    if (onStep != null) {
      onStep.accept(new Step(node, words));
    }
  }

  Sent sent(Connection connection, String from, String to, String label) {
    step(from, "sent to " + to + ": " + label);
    return add(new Sent(world.nowNanos(), ++ids, from, to, label), connection, false);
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

  void note(Connection connection, String node, String remark, boolean isDetail) {
    add(new Noted(world.nowNanos(), node, remark), connection, isDetail);
  }

  /** Precedes the event of a kill, and replaces its words. */
  void onExit(String node, String how) {
    begin(List.of(node, FaultKind.CRASH), FaultKind.CRASH, List.of(node), node + " " + how);
  }

  void on(String node, NodeEvent event) {
    List<?> pause = List.of(node, FaultKind.PAUSE);
    List<?> crash = List.of(node, FaultKind.CRASH);
    if (event != NodeEvent.PAUSED) {
      end(pause);
    }
    switch (event) {
      case KILLED -> begin(crash, FaultKind.CRASH, List.of(node), node + " is killed");
      case CRASHED -> begin(crash, FaultKind.CRASH, List.of(node), node + " loses power");
      case RESTARTED -> end(crash);
      case PAUSED -> begin(pause, FaultKind.PAUSE, List.of(node), node);
      case RESUMED -> {}
    }
  }

  /** TCP hides duplication and reordering, so they are no events. */
  void on(Disturbance fault, List<List<String>> groups, boolean isInForce) {
    List<String> nodes = groups.isEmpty()
        ? world.nodes().stream().map(SimulatedNode::name).toList()
        : groups.stream().flatMap(List::stream).toList();
    String sides =
        String.join(" | ", groups.stream().map(it -> String.join(" ", it)).toList());
    if (!isInForce) {
      end(fault);
    } else if (fault instanceof Disturbance.Loss loss && loss.probability() > 0) {
      begin(fault, FaultKind.LOSS, nodes, "with probability " + loss.probability());
    } else if (fault instanceof Disturbance.Delay delay) {
      begin(fault, FaultKind.DELAY, nodes, "up to " + delay.most().toMillis() + " ms");
    } else if (fault instanceof Disturbance.Obstacle obstacle) {
      if (nodes.size() == 2 && fault.to().equals(Traffic.way(nodes.get(0), nodes.get(1)))) {
        begin(fault, FaultKind.CUT, nodes, "from " + nodes.get(0) + " to " + nodes.get(1));
      } else {
        String detail = groups.size() == 1 ? sides + " is cut off" : sides;
        begin(fault, FaultKind.PARTITION, nodes, groups.isEmpty() ? obstacle.reason() : detail);
      }
    }
  }

  private void begin(Object key, FaultKind kind, List<String> nodes, String detail) {
    faults.computeIfAbsent(
        key, first -> add(new FaultBegan(world.nowNanos(), ++ids, kind, nodes, detail)));
  }

  private void end(Object key) {
    FaultBegan began = faults.remove(key);
    if (began != null) {
      add(new FaultEnded(world.nowNanos(), began.fault(), began.kind(), began.nodes()));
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
    List<TraceEvent> drawn = byTime().stream()
        .filter(it -> !it.isDetail() || it.connection().protocol != Connection.Protocol.HTTP)
        .map(Entry::event)
        .toList();
    return new Trace(world.seed(), drawn, fingerprint);
  }

  String story() {
    return Story.of(byTime(), unanswered, world.nowNanos());
  }

  private List<Entry> byTime() {
    return events.stream()
        .sorted(Comparator.comparingLong(it -> it.event().atNanos()))
        .toList();
  }

  private <E extends TraceEvent> E add(E event) {
    return add(event, null, false);
  }

  private <E extends TraceEvent> E add(E event, Connection connection, boolean isDetail) {
    if (events.size() == maxEvents) {
      events.remove();
    }
    events.add(new Entry(event, connection, isDetail));
    return event;
  }
}
