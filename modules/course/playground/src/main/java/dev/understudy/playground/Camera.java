package dev.understudy.playground;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.zoo.games.Match;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the scene of a cluster as it is now. It only reads. */
final class Camera {
  private static final int MOST_FLIGHTS = 200;
  private static final int MOST_CELLS = 14;
  private static final int MOST_LETTERS = 300;

  /** How long a message would have travelled that a cut has stopped at once. */
  private static final double TRAVEL_NANOS = 15e6;

  private final Cluster cluster;
  private final ClusterProbe probe;
  private final Optional<Match> match;
  private final Timeline past;

  Camera(Cluster cluster, Optional<Match> match) {
    this.cluster = cluster;
    this.probe = new ClusterProbe(cluster);
    this.match = match;
    this.past = new Timeline(EngineAccess.of(cluster).endings());
  }

  Scene scene(
      List<Scene.Line> moves,
      Verdict verdict,
      List<Verdict> harms,
      String staleRead,
      boolean isOver,
      Function<List<Scene.Span>, String> whyNot,
      List<Challenge.Standing> challenges) {
    Trace trace = cluster.trace();
    past.readUpTo(cluster.now(), trace.events(), probe.names());
    List<Scene.Actor> actors = actors();
    boolean hasEpochs = actors.stream()
        .anyMatch(actor -> actor.view() != null && actor.view().termName().equals("epoch"));
    String termWord = hasEpochs ? "epoch" : "term";
    return new Scene(
        Millis.of(cluster.now()),
        past.previous(),
        Millis.of(probe.nextEvent().orElse(cluster.now().plusMillis(100))),
        actors,
        wires(actors),
        flights(trace.events()),
        past.spans(),
        past.lines(moves, match.isEmpty(), termWord),
        termWord,
        match.map(Match::ledger).map(Scene.Writes::of).orElse(null),
        verdict,
        harms,
        staleRead,
        isOver,
        Long.toString(trace.hash()),
        whyNot.apply(past.spans()),
        match
            .filter(Match::hasWriter)
            .map(played -> played.isByHand() ? "manual" : "automatic")
            .orElse(""),
        challenges);
  }

  static String shortened(Object value) {
    String text = String.valueOf(value);
    return text.length() <= MOST_LETTERS ? text : text.substring(0, MOST_LETTERS) + "…";
  }

  /** A client appears with its first message. An operator is there at once, for a partition to place it. */
  private List<Scene.Actor> actors() {
    Map<String, NodeView> views = new TreeMap<>();
    cluster.view().nodes().forEach(view -> views.put(view.name(), withShortLog(view)));
    return probe.names().stream()
        .filter(name -> views.containsKey(name) || past.hasTalked(name) || name.equals("operator"))
        .map(name -> actor(name, views.get(name)))
        .toList();
  }

  private static NodeView withShortLog(NodeView view) {
    List<NodeView.Entry> end =
        view.log().stream().skip(Math.max(0, view.log().size() - MOST_CELLS)).toList();
    return new NodeView(
        view.name(),
        view.status(),
        view.role(),
        view.term(),
        end,
        view.commitIndex(),
        view.fields(),
        view.termName());
  }

  private Scene.Actor actor(String name, NodeView view) {
    boolean isRunning = cluster.isRunning(name);
    Map<String, Double> timers = new TreeMap<>();
    probe.timers(name).forEach((timer, left) -> timers.put(timer, Millis.of(left)));
    List<Fault> faults = probe.faults().values().stream()
        .filter(fault -> fault.nodes().contains(name))
        .toList();
    return new Scene.Actor(
        name,
        cluster.members().contains(name),
        isRunning && view != null && NodeView.isLeading(view.role()),
        view,
        isRunning && match.isPresent() ? match.get().note(name) : "",
        timers,
        Stream.concat(faults.stream().map(fault -> fault.kind().words()), past.stonithOf(name))
            .toList(),
        clock(faults));
  }

  private static String clock(List<Fault> faults) {
    long offMillis = 0;
    double rate = 1;
    for (Fault fault : faults) {
      offMillis += fault instanceof Fault.Skew skew ? skew.by().toMillis() : 0;
      rate *= fault instanceof Fault.Drift drift ? drift.rate() : 1;
    }
    return (offMillis == 0 ? "" : String.format(Locale.ROOT, " %+.1f s", offMillis / 1e3))
        + (rate == 1 ? "" : String.format(Locale.ROOT, " ×%.2f", rate));
  }

  /** Members always have a wire between them, and others while they use it. */
  private List<Scene.Wire> wires(List<Scene.Actor> actors) {
    List<Scene.Wire> wires = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      for (Scene.Actor other : actors.subList(i + 1, actors.size())) {
        String from = actors.get(i).name();
        String to = other.name();
        Scene.Wire wire = new Scene.Wire(
            from, to, cluster.network().isCut(from, to), cluster.network().isCut(to, from));
        if ((actors.get(i).isMember() && other.isMember()) || past.isInUse(wire)) {
          wires.add(wire);
        }
      }
    }
    return wires;
  }

  /** The oldest message comes first, as a move that drops one counts them. */
  private List<Scene.Flight> flights(List<TraceEvent> events) {
    Map<Long, Duration> arrivals = new TreeMap<>();
    probe.inFlight().forEach(flight -> arrivals.put(flight.envelope().id(), flight.arrival()));
    long nowNanos = cluster.now().toNanos();
    List<Scene.Flight> flights = new ArrayList<>();
    int first = events.size(); // of the events that can be on the screen
    for (int found = 0; first > 0; first--) {
      TraceEvent event = events.get(first - 1);
      if (found == arrivals.size() && nowNanos - event.atNanos() >= TRAVEL_NANOS) {
        break;
      }
      found += event instanceof TraceEvent.Sent sent && arrivals.containsKey(sent.id()) ? 1 : 0;
    }
    for (TraceEvent event : events.subList(first, events.size())) {
      double ageNanos = (double) (nowNanos - event.atNanos());
      if (flights.size() == MOST_FLIGHTS) {
        break;
      } else if (event instanceof TraceEvent.Sent sent && arrivals.containsKey(sent.id())) {
        long travelNanos = Math.max(1, arrivals.get(sent.id()).toNanos() - sent.atNanos());
        flights.add(flight(sent.from(), sent.to(), ageNanos / travelNanos, false, sent.message()));
      } else if (ageNanos < TRAVEL_NANOS / 2
          && event instanceof TraceEvent.Dropped lost
          && cluster.network().isCut(lost.from(), lost.to())) {
        flights.add(flight(lost.from(), lost.to(), ageNanos / TRAVEL_NANOS, true, lost.message()));
      }
    }
    return flights;
  }

  private static Scene.Flight flight(
      String from, String to, double part, boolean isBlocked, Object message) {
    return new Scene.Flight(
        from, to, part, isBlocked, message.getClass().getSimpleName(), shortened(message));
  }
}
