package dev.understudy.metrics;

import dev.understudy.replica.Status;
import dev.understudy.replica.Status.OfFollower;
import dev.understudy.replication.Mode;
import dev.understudy.replication.standby.Standby;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes the status of members and standbys as meters of a registry. Use it from one thread at a
 * time.
 */
public final class ReplicationMetrics {
  private final Meters meters;
  private final StandbyMetrics ofStandbys;

  /** Creates it without meters. */
  public ReplicationMetrics(MeterRegistry registry) {
    meters = new Meters(registry, "understudy.replica.");
    ofStandbys = new StandbyMetrics(registry);
  }

  /**
   * Replaces the meters with these statuses.
   *
   * @param members the status of each member by name; empty if it did not answer
   * @param standbys the same for standbys
   */
  public void show(
      Map<String, Optional<Status>> members, Map<String, Optional<Standby.Status>> standbys) {
    meters.clear();
    members.forEach((node, status) -> {
      Tags tags = Tags.of("node", node);
      meters.gauge("up", "1 if the replica answers", status.isPresent(), tags);
      status.ifPresent(told -> showReplica(told, tags));
    });
    ofStandbys.show(members, standbys);
  }

  private void showReplica(Status status, Tags tags) {
    boolean leads = status.role().equals("leader");
    meters.gauge("leading", "1 if it leads its epoch", leads, tags);
    meters.gauge("epoch", "the epoch of the leader that it follows", status.epoch(), tags);
    for (Mode mode : Mode.values()) {
      Tags ofMode = tags.and("mode", Meters.word(mode));
      meters.gauge(
          "mode", "1 for the mode in which it acknowledges writes", status.mode() == mode, ofMode);
    }
    meters.gauge("log.last.index", "the last entry on its disk", status.lastIndex(), tags);
    meters.gauge("log.entries", "entries in its log after its snapshot", status.entries(), tags);
    meters.gauge(
        "log.committed.index", "the last entry known to be safe", status.committed(), tags);
    meters.gauge("log.applied.index", "the last entry applied", status.applied(), tags);
    meters.counters(status.counts(), tags);
    if (leads) {
      showLeader(status, tags);
    }
  }

  private void showLeader(Status status, Tags tags) {
    meters.gauge(
        "switching", "1 while the mode is switched", !status.switchingTo().isEmpty(), tags);
    meters.gauge("waiting.answers", "answers that wait for followers", status.waiting(), tags);
    meters.counter("refused.requests", "requests refused: too many waited", status.refused(), tags);
    meters.gauge("alone", "1 while SEMI_SYNC continues without followers", status.isAlone(), tags);
    meters.counter(
        "fallbacks",
        "how often SEMI_SYNC has continued without followers",
        status.fallbacks(),
        tags);
    meters.counter(
        "acknowledged.alone",
        "writes that were acknowledged meanwhile and that no follower had",
        status.acknowledgedAlone(),
        tags);
    meters.counter("lag.alarms", "how often the lag alarm began to ring", status.alarms(), tags);
    for (OfFollower follower : status.followers()) {
      showFollower(follower, tags.and("follower", follower.name()));
    }
  }

  private void showFollower(OfFollower follower, Tags tags) {
    meters.gauge(
        "follower.part",
        "1 for the part that it plays in the mode",
        1,
        tags.and("part", Meters.word(follower.part())));
    meters.gauge("follower.sent.index", "the last entry sent to it", follower.sent(), tags);
    meters.gauge(
        "follower.written.index", "the last entry that it has received", follower.written(), tags);
    meters.gauge("follower.flushed.index", "the last entry on its disk", follower.flushed(), tags);
    meters.gauge(
        "follower.applied.index", "the last entry it has applied", follower.applied(), tags);
    meters.gauge("follower.lag.entries", "entries that its disk lacks", follower.entries(), tags);
    meters.gauge("follower.lag.bytes", "bytes of the commands it lacks", follower.bytes(), tags);
    meters.gauge(
        "follower.lag.seconds",
        "how long it has lacked the first of them",
        Meters.seconds(follower.behind()),
        tags);
    meters.gauge(
        "follower.lag.alarm", "1 while the lag alarm rings for it", follower.isAlarming(), tags);
  }
}
