package dev.understudy.systems.suite;

import dev.understudy.systems.suite.Town.Payment;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * One disaster and what it cost.
 *
 * @param end when all was repaired
 * @param lost the acknowledged payments that are gone
 * @param outages how long no payment was acknowledged, each time
 * @param changes how often another member began to lead
 * @param calm how long each payment took while nothing was broken
 */
record Incident(
    Disaster disaster,
    Duration end,
    List<Payment> lost,
    List<Duration> outages,
    int changes,
    List<Duration> calm) {
  /** What a change of the leader costs: the next one has to read its accounts from disk first. */
  private static final Duration CHANGE = Duration.ofSeconds(6);

  Duration longestOutage() {
    return outages.stream().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  Duration downtime() {
    return outages.stream().reduce(CHANGE.multipliedBy(changes), Duration::plus);
  }

  Duration latency() {
    return percentile99(calm);
  }

  static Duration percentile99(List<Duration> latencies) {
    List<Duration> sorted = latencies.stream().sorted().toList();
    return sorted.isEmpty() ? Duration.ZERO : sorted.get(sorted.size() * 99 / 100);
  }
}
