package dev.understudy.blueprint;

import dev.understudy.blueprint.BlueprintDrill.Location;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Where the nodes of a drill are. Home is wherever the victim is, so any election fits. */
final class DrillSites {
  private static final Duration WITHIN_A_SITE = Duration.ofNanos(500_000);
  private static final Duration SYNCS = Duration.ofMillis(40);

  final String victim;
  final List<String> others;
  private final BlueprintDrill drill;
  private final Map<String, Location> locations = new LinkedHashMap<>();

  /** If no sites are given, the victim is alone at home, and the fences are on neither side. */
  DrillSites(Cluster cluster, String victim, BlueprintDrill drill) {
    List<Location> given = drill.sites();
    this.drill = drill;
    this.victim = victim;
    others = cluster.members().stream().filter(it -> !it.equals(victim)).toList();
    locations.put(victim, Location.HOME);
    for (int i = 0; i < others.size(); i++) {
      // A bully election chooses the last member, so that one gets the second site.
      locations.put(
          others.get(i), given.isEmpty() ? Location.NEARBY : given.get(others.size() - i));
    }
    locations.put(DrillLoad.NEAR, Location.HOME);
    locations.put(DrillLoad.FAR, Location.NEARBY);
    if (!given.isEmpty()) {
      for (String node : cluster.read(Node.class, Node::self).keySet()) {
        locations.putIfAbsent(node, Location.DISTANT);
      }
    }
  }

  void setLatencies(Cluster cluster) {
    for (String from : locations.keySet()) {
      for (String to : locations.keySet()) {
        if (!from.equals(to)) {
          cluster.network().latency(from, to, distance(from, to), distance(from, to));
        }
      }
    }
  }

  /** The members in the order in which this client asks them. */
  String[] nearestTo(String client) {
    return members()
        .sorted(Comparator.comparing(it -> distance(client, it)))
        .toArray(String[]::new);
  }

  /** No write takes longer: to any leader, on to any follower, and back. By default it is 200 ms. */
  Duration slowestWrite() {
    List<Duration> delays = Stream.of(
            drill.delay(Location.HOME, Location.NEARBY),
            drill.delay(Location.HOME, Location.DISTANT),
            drill.delay(Location.NEARBY, Location.DISTANT))
        .sorted()
        .toList();
    return delays.get(1).plus(delays.get(2)).multipliedBy(2).plus(SYNCS);
  }

  List<String> membersAtHome() {
    return members().filter(this::isAtHome).toList();
  }

  /** The members at the end of a long link, or all others if there is no such link. */
  List<String> laggards() {
    List<String> away = others.stream().filter(it -> !isAtHome(it)).toList();
    return away.isEmpty() ? others : away;
  }

  Fault cutOffHome() {
    List<String> inside = locations.keySet().stream().filter(this::isAtHome).toList();
    List<String> outside =
        locations.keySet().stream().filter(it -> !isAtHome(it)).toList();
    return new Fault.Partition(List.of(inside, outside));
  }

  private Stream<String> members() {
    return Stream.concat(Stream.of(victim), others.stream());
  }

  private boolean isAtHome(String node) {
    return locations.get(node) == Location.HOME;
  }

  private Duration distance(String from, String to) {
    return WITHIN_A_SITE.plus(drill.delay(locations.get(from), locations.get(to)));
  }
}
