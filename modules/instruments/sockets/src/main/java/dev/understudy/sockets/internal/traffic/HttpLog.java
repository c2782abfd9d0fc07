package dev.understudy.sockets.internal.traffic;

import dev.understudy.cluster.internal.FaultText;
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
import dev.understudy.sim.SocketLayer.Platform;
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
public final class HttpLog {
  private static final int MAX_EVENTS = 20_000; // a message has two
  private static final int MAX_EVENTS_OF_A_FINDING = 1_000_000;

  /** Only {@code trace} is never null. Diagrams leave a detail out if it belongs to HTTP. */
  record Entry(
      TraceEvent trace, Event event, String peer, Connection connection, boolean isDetail) {}

  /** An event that one node has written to another. */
  public record Message(Sent sent, Event event, Connection connection) {}

  /** How much of a body its sender has written. */
  public enum Body {
    WHOLE,
    OPEN,

    /** The sender's own code has closed the connection or reset the stream before the end. */
    CUT_OFF
  }

  /** The bodies that are not whole, by the id of their head. */
  final Map<Long, Body> unfinished = new TreeMap<>();

  /** The requests that have no answer, or whose answer was lost, by id. */
  final Map<Long, Message> unanswered = new TreeMap<>();

  final Platform platform;
  public Consumer<NodeStep> onStep = step -> {};
  public Consumer<Event.Connect> onConnect = connect -> {};

  /** Gets the head of each final answer that a client reads. */
  public Consumer<Message> onAnswer = answer -> {};

  public long requests;
  public long answers;
  public long otherMessages;

  private final World world;
  private final Queue<Entry> events = new ArrayDeque<>();
  private final Map<Object, FaultBegan> faults = new LinkedHashMap<>(); // those in force
  private int maxEvents = MAX_EVENTS;
  private int connections;
  private long ids;
  private long fingerprint;

  public HttpLog(Platform platform) {
    this.platform = platform;
    world = platform.world();
  }

  /** For a run that a report shows: busy traffic must not push its faults out. */
  public void keepMore() {
    maxEvents = MAX_EVENTS_OF_A_FINDING;
  }

  public Connection newConnection() {
    return new Connection(++connections);
  }

  /** The node whose task is running. */
  public String caller() {
    return platform.nameOf(platform.caller());
  }

  public void step(NodeStep step) {
    onStep.accept(step);
  }

  public void sentOnBus(String node, String address) {
    otherMessages++;
    step(new NodeStep(node, NodeStep.Verb.SENT, null, new Event.BusMessage(address)));
  }

  Message sent(Connection connection, String from, String to, Event event) {
    step(new NodeStep(from, NodeStep.Verb.SENT, to, event));
    Sent sent = new Sent(world.nowNanos(), ++ids, from, to, event.words());
    keep(new Entry(sent, event, to, connection, false));
    return new Message(sent, event, connection);
  }

  void delivered(Message message) {
    Sent sent = message.sent();
    add(new Delivered(world.nowNanos(), sent.id(), sent.from(), sent.to(), sent.message()));
    step(new NodeStep(sent.to(), NodeStep.Verb.RECEIVED, sent.from(), message.event()));
  }

  void answered(Message answer) {
    answers++;
    onAnswer.accept(answer);
  }

  public Body bodyOf(Message head) {
    return unfinished.getOrDefault(head.sent().id(), Body.WHOLE);
  }

  void dropped(Sent sent, String reason) {
    add(new Dropped(world.nowNanos(), sent.id(), sent.from(), sent.to(), sent.message(), reason));
  }

  /** A connection gets an arrow only if it fails. */
  void connected(Connection connection, long sinceNanos, String client, Event.Connect event) {
    onConnect.accept(event);
    if (event.result() == Event.Connect.Result.ACCEPTED) {
      note(connection, client, event.server(), event, true);
    } else {
      Sent sent = new Sent(sinceNanos, ++ids, client, event.server(), event.words());
      keep(new Entry(sent, event, event.server(), null, false));
      dropped(sent, event.result().words);
    }
  }

  public void note(String node, Event event) {
    note(null, node, null, event, false);
  }

  void note(Connection connection, String node, String peer, Event event, boolean isDetail) {
    Noted noted = new Noted(world.nowNanos(), node, event.words());
    keep(new Entry(noted, event, peer, connection, isDetail));
  }

  /** The requests without an answer, but for young ones whose connection still works. */
  public List<Message> overdue() {
    return unanswered.values().stream()
        .filter(request -> request.connection().hasLostAReader
            || world.nowNanos() - request.sent().atNanos() >= Story.LATE_NANOS)
        .toList();
  }

  /** Precedes the event of a kill, and replaces its words. */
  public void onExit(String node, String how) {
    begin(List.of(node, FaultKind.CRASH), FaultKind.CRASH, List.of(node), node + " " + how);
  }

  public void on(String node, NodeEvent event) {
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
  public void on(Disturbance fault, List<List<String>> groups, boolean isInForce) {
    List<String> nodes = groups.isEmpty()
        ? world.nodes().stream().map(SimulatedNode::name).toList()
        : groups.stream().flatMap(List::stream).toList();
    String sides = FaultText.partition(groups);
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

  public long fingerprint() {
    return fingerprint;
  }

  /** The events up to now, by time. */
  public Trace trace() {
    List<TraceEvent> drawn = byTime().stream()
        .filter(it -> !it.isDetail() || it.connection().protocol != Connection.Protocol.HTTP)
        .map(Entry::trace)
        .toList();
    return new Trace(world.seed(), drawn, fingerprint);
  }

  public String story() {
    return Story.of(byTime(), overdue(), world.nowNanos());
  }

  private List<Entry> byTime() {
    return events.stream()
        .sorted(Comparator.comparingLong(it -> it.trace().atNanos()))
        .toList();
  }

  private <E extends TraceEvent> E add(E event) {
    keep(new Entry(event, null, null, null, false));
    return event;
  }

  private void keep(Entry entry) {
    if (events.size() == maxEvents) {
      events.remove();
    }
    events.add(entry);
  }
}
