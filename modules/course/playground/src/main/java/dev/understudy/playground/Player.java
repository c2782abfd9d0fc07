package dev.understudy.playground;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Makes moves in a cluster, and writes down what it did, in words and in Java. */
final class Player {
  private static final Duration SHIFT = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final ClusterProbe probe;
  private final JavaCell cell;
  private final List<Scene.Line> diary = new ArrayList<>();

  Player(Cluster cluster, JavaCell cell) {
    this.cluster = cluster;
    this.probe = new ClusterProbe(cluster);
    this.cell = cell;
  }

  List<Scene.Line> diary() {
    return diary;
  }

  /** A move may name a node that only another design has. Then it has no effect. */
  void make(Move move) {
    boolean hasEffect = probe.names().containsAll(move.nodes()) && apply(move);
    note(move.words() + (hasEffect ? "" : " (no effect here)"));
  }

  void note(String words) {
    diary.add(new Scene.Line(Millis.of(cluster.now()), "You: " + words, true));
  }

  private boolean apply(Move move) {
    List<String> nodes = move.nodes();
    String node = nodes.isEmpty() ? "" : nodes.get(0);
    return switch (move.kind()) {
      case CRASH -> begin(new Fault.Crash(node, null));
      case WIPE -> begin(new Fault.DiskLost(node));
      case PAUSE -> begin(new Fault.Pause(node));
      case ISOLATE -> begin(new Fault.Isolate(node));
      case AHEAD -> begin(new Fault.Skew(node, SHIFT));
      case BEHIND -> begin(new Fault.Skew(node, SHIFT.negated()));
      case SLOW -> begin(new Fault.Drift(node, 0.5));
      case CUT -> begin(new Fault.Broken(node, nodes.get(1)));
      case ONEWAY -> begin(new Fault.OneWay(List.of(node), List.of(nodes.get(1))));
      case TIMEOUT -> expire(node, move.arguments().get(1));
      case PARTITION -> partition(move.sides());
      case DROP -> drop(node, nodes.get(1), Link.number(move.arguments().get(2)));
      case RESTART -> end(node, Fault.Crash.class, Fault.PowerOff.class, Fault.PauseAt.class);
      case RESUME -> end(node, Fault.Pause.class, Fault.PauseAt.class);
      case CLOCK -> end(node, Fault.Skew.class, Fault.Drift.class);
      case RECONNECT, MEND -> end(fault -> separates(fault, nodes));
      case HEAL -> end(fault -> true);
      case ACT, WRITE, MANUAL, AUTOMATIC -> false; // only a game has buttons and a writer
    };
  }

  private boolean begin(Fault fault) {
    cell.begin(fault);
    return cluster.begin(fault) != 0;
  }

  private boolean partition(List<List<String>> sides) {
    List<List<String>> present = sides.stream()
        .map(side -> side.stream().filter(probe.names()::contains).toList())
        .toList();
    return present.stream().noneMatch(List::isEmpty) && begin(new Fault.Partition(present));
  }

  /** A link has a dash for the characters of a timer's name that could be taken for a separator. */
  private boolean expire(String node, String inLink) {
    for (String timer : probe.timers(node).keySet()) {
      if (timer.replaceAll("[^A-Za-z0-9]+", "-").equals(inLink)) {
        cell.add("new ClusterProbe(cluster).expire(%s, %s);"
            .formatted(JavaCell.source(node), JavaCell.source(timer)));
        probe.expire(node, timer);
        return true;
      }
    }
    return false;
  }

  private boolean drop(String from, String to, int number) {
    List<Envelope> onLink = probe.inFlight().stream()
        .map(ClusterProbe.InFlight::envelope)
        .filter(envelope -> envelope.from().equals(from) && envelope.to().equals(to))
        .toList();
    if (number < 1 || number > onLink.size()) {
      return false;
    }
    long id = onLink.get(number - 1).id();
    cell.add("new ClusterProbe(cluster).drop(" + id + ");");
    probe.drop(id);
    return true;
  }

  private boolean end(String node, Class<?>... kinds) {
    return end(fault -> fault.nodes().contains(node) && List.of(kinds).contains(fault.getClass()));
  }

  private boolean end(Predicate<Fault> which) {
    Map<Long, Fault> ending = probe.faults();
    ending.values().removeIf(which.negate());
    ending.forEach((number, fault) -> {
      cell.add("cluster.end(" + number + "); // " + fault.kind().words() + ": " + fault.text());
      cluster.end(number);
    });
    return !ending.isEmpty();
  }

  private static boolean separates(Fault fault, List<String> nodes) {
    return fault instanceof Fault.Isolate isolated
        ? nodes.contains(isolated.node())
        : fault.endsByHealing() && fault.nodes().containsAll(nodes);
  }
}
