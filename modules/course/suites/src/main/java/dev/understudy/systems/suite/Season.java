package dev.understudy.systems.suite;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.coach.Lookahead;
import dev.understudy.sim.WakeOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** A quarter of a year with every {@link Disaster}, each of which hits a cluster of its own. */
record Season(List<Incident> incidents) {
  private static final Duration LENGTH = Duration.ofDays(90);

  /**
   * Plays the season of this cluster's seed. The cluster itself is only used if a node fails by itself:
   * then that incident is repeated in it, so that its trace shows what happened.
   */
  static Season play(Cluster spare, Function<Cluster, Town> towns) {
    List<Incident> incidents = new ArrayList<>();
    long seed = spare.trace().seed();
    try (Lookahead<Disaster, Incident> runs =
        new Lookahead<>(List.of(Disaster.values()), disaster -> suffer(seed, towns, disaster))) {
      for (Disaster disaster : Disaster.values()) {
        try {
          incidents.add(runs.result(disaster));
        } catch (RuntimeException | AssertionError | StackOverflowError broken) {
          towns.apply(spare).suffer(disaster);
          throw broken;
        }
      }
    }
    return new Season(incidents);
  }

  private static Incident suffer(long seed, Function<Cluster, Town> towns, Disaster disaster) {
    try (Cluster cluster = Cluster.simulated(seed)
        .wakeOrder(WakeOrder.MESSAGES_FIRST)
        .offloadTime(OffloadTime.FIXED)) {
      cluster.keep(Keep.NOTHING);
      return towns.apply(cluster).suffer(disaster);
    }
  }

  /** Acknowledged payments that are gone. */
  int lost() {
    return incidents.stream().mapToInt(incident -> incident.lost().size()).sum();
  }

  Duration longestOutage() {
    return incidents.stream()
        .map(Incident::longestOutage)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The share of the season in which payments were taken. */
  double availability() {
    long downMillis =
        incidents.stream().mapToLong(incident -> incident.downtime().toMillis()).sum();
    return 1 - (double) downMillis / LENGTH.toMillis();
  }

  /** 99 of 100 payments were faster, while nothing was broken. */
  Duration latency() {
    return Incident.percentile99(
        incidents.stream().flatMap(incident -> incident.calm().stream()).toList());
  }
}
