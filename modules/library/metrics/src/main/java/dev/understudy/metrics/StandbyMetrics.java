package dev.understudy.metrics;

import dev.understudy.replica.Status;
import dev.understudy.replication.standby.Standby;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes the status of standbys as meters of a registry. The lag of a standby is published
 * twice: according to the standby, which stops changing when it is cut off, and compared with what
 * the leader and its upstream report at the same time. Use it from one thread at a time.
 */
final class StandbyMetrics {
  private final Meters meters;

  /** Creates it without meters. */
  StandbyMetrics(MeterRegistry registry) {
    meters = new Meters(registry, "understudy.standby.");
  }

  /**
   * Replaces the meters with these statuses. For a standby that did not answer, only this fact is
   * published.
   */
  void show(Map<String, Optional<Status>> members, Map<String, Optional<Standby.Status>> standbys) {
    meters.clear();
    Optional<Status> leader = leader(members);
    standbys.forEach((node, status) -> {
      Tags tags = Tags.of("node", node);
      meters.gauge("up", "1 if the standby answers", status.isPresent(), tags);
      status.ifPresent(told -> {
        show(told, tags);
        leader
            .filter(known -> known.epoch() >= told.epoch())
            .ifPresent(known -> behindLeader(known.committed() - told.lastIndex(), tags));
        end(told.upstream(), members, standbys)
            .ifPresent(end -> behindUpstream(end - told.lastIndex(), tags));
      });
    });
  }

  /** The leader of the latest epoch. An earlier leader may not know that it was replaced. */
  private static Optional<Status> leader(Map<String, Optional<Status>> members) {
    return members.values().stream()
        .flatMap(Optional::stream)
        .filter(status -> status.role().equals("leader"))
        .max(Comparator.comparingLong(Status::epoch));
  }

  /**
   * The last entry that this node can feed to others; empty if it did not answer or does not exist.
   */
  private static Optional<Long> end(
      String name,
      Map<String, Optional<Status>> members,
      Map<String, Optional<Standby.Status>> standbys) {
    return members.containsKey(name)
        ? members.get(name).map(Status::committed)
        : standbys.getOrDefault(name, Optional.empty()).map(Standby.Status::lastIndex);
  }

  private void show(Standby.Status status, Tags tags) {
    meters.gauge("leading", "1 if it was promoted", status.role().equals("leader"), tags);
    meters.gauge("epoch", "the epoch of the leader that it knows", status.epoch(), tags);
    meters.gauge("depth", "steps to the leader, as far as it knows", status.depth(), tags);
    if (!status.upstream().isEmpty()) {
      meters.gauge(
          "upstream",
          "1 for the node that feeds it",
          true,
          tags.and("upstream", status.upstream()));
    }
    meters.gauge(
        "downstreams", "how many standbys it feeds", status.downstreams().size(), tags);
    meters.gauge(
        "cut.off", "1 while it hears nothing new from the leader", status.isCutOff(), tags);
    meters.gauge("log.last.index", "the last entry on its disk", status.lastIndex(), tags);
    meters.gauge(
        "lag.entries",
        "committed entries that it lacks, as far as it has heard of the leader",
        status.entries(),
        tags);
    meters.gauge(
        "lag.seconds",
        "how long it has known of the first of them",
        Meters.seconds(status.behind()),
        tags);
    meters.counters(status.counts(), tags);
  }

  private void behindLeader(long entries, Tags tags) {
    meters.gauge(
        "behind.leader.entries",
        "entries that the leader has committed and its disk lacks",
        Math.max(0, entries),
        tags);
  }

  private void behindUpstream(long entries, Tags tags) {
    meters.gauge(
        "behind.upstream.entries",
        "entries that its upstream could feed it and its disk lacks",
        Math.max(0, entries),
        tags);
  }
}
