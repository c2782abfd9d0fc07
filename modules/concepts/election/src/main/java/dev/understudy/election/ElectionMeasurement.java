package dev.understudy.election;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What an election costs, and whether it is safe, when something happens to the leader. Serves
 * every protocol that traces its roles, so different ones can be compared under the same fault.
 *
 * @param untilLeader from the fault to the next leader; empty if there was none
 * @param messages the number of messages that the other nodes sent in that time
 * @param leaders the number of leaderships that began after the fault
 * @param together how long there were two leaders at once
 * @param sharedTerms the number of pairs of leaders in the same term at the same time
 */
public record ElectionMeasurement(
    Optional<Duration> untilLeader,
    long messages,
    int leaders,
    Duration together,
    int sharedTerms) {
  private static final String[] NODES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};
  private static final Duration SETTLED = Duration.ofSeconds(3);
  private static final Duration FAULT = Duration.ofSeconds(6);

  /**
   * Lets five nodes elect a leader, then begins a fault that lasts for six seconds.
   *
   * @param fault the fault, for the leader with this name
   */
  public static ElectionMeasurement of(
      Supplier<? extends Node> nodes, Function<String, Fault> fault, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.start(nodes, NODES);
      cluster.runFor(SETTLED);
      List<Leadership> before = Leadership.of(cluster.trace());
      if (before.isEmpty()) {
        throw new IllegalStateException("no node was elected within " + SETTLED.toSeconds()
            + " s: choose a timeout well above a round trip, and well below that time\n" + cluster);
      }
      String leader = before.getLast().node();
      Duration begin = cluster.now();
      long number = cluster.begin(fault.apply(leader));
      cluster.runFor(FAULT);
      cluster.end(number);
      cluster.runFor(SETTLED);
      return of(cluster, leader, begin);
    }
  }

  private static ElectionMeasurement of(Cluster cluster, String leader, Duration begin) {
    List<Leadership> all = Leadership.of(cluster.trace());
    List<Leadership> since =
        all.stream().filter(each -> each.from().compareTo(begin) > 0).toList();
    Optional<Duration> next = since.stream().map(Leadership::from).findFirst();
    long messages = cluster.trace().between(begin, next.orElse(cluster.now())).events().stream()
        .filter(event -> event instanceof Sent sent && !sent.from().equals(leader))
        .count();
    return new ElectionMeasurement(
        next.map(from -> from.minus(begin)),
        messages,
        since.size(),
        Leadership.together(all),
        sharedTerms(all));
  }

  private static int sharedTerms(List<Leadership> all) {
    int shared = 0;
    for (Leadership one : all) {
      for (Leadership other : all) {
        if (one.term() == other.term()
            && one.node().compareTo(other.node()) < 0
            && one.from().compareTo(other.to()) < 0
            && other.from().compareTo(one.to()) < 0) {
          shared++;
        }
      }
    }
    return shared;
  }
}
