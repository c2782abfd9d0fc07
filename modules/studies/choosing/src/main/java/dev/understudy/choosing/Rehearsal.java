package dev.understudy.choosing;

import dev.understudy.choosing.Clients.Write;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.choosing.Run.Step;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.replication.ReplicaNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plays one incident on an {@link Installation} while clients write on both sides.
 *
 * <p>The automatic failover acts first. After the detection and the decision time a person stops
 * the failed part, and promotes a copy if the clients outside are still not served. Nothing changes
 * in the middle of a long wait, so the clock skips it.
 */
final class Rehearsal {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration VOTING = Duration.ofSeconds(2); // enough to begin a failover
  private static final int FAILOVER_MESSAGES = 20; // in a row, at most
  private static final int BURST = 20;
  private static final Duration BURST_INTERVAL = Duration.ofMillis(10);

  private final Cluster cluster;
  private final Layout layout;
  private final Incident incident;
  private final long seed;
  private final Duration settling; // semi-sync falls back in it
  private final Installation installation;
  private final Clients inside;
  private final Clients outside;
  private final List<Step> steps = new ArrayList<>();
  private Duration skipped = Duration.ZERO;
  private Duration failedAt = Duration.ZERO;

  private Rehearsal(Cluster cluster, Layout layout, Incident incident, long seed) {
    this.cluster = cluster;
    this.layout = layout;
    this.incident = incident;
    this.seed = seed;
    settling = Duration.ofSeconds(2 + layout.fallbackSeconds());
    installation = new Installation(cluster, layout, incident);
    inside = cluster.join(Installation.INSIDE, new Clients(installation.primary(), this::now));
    outside = cluster.join(Installation.OUTSIDE, new Clients(installation.primary(), this::now));
  }

  /**
   * Returns what the clients saw. If no copy is left, the rescue is {@link Rescue#NOBODY}, and the
   * RPO covers only the writes after the incident.
   */
  static Run play(Layout layout, Incident incident, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.keep(Recorder.Keep.NOTHING);
      return new Rehearsal(cluster, layout, incident, seed).run();
    }
  }

  private Run run() {
    warmUp();
    fail();
    awaitFailover();
    boolean needsPerson = !isServed(outside);
    String reason = needsPerson ? installation.diagnosis() : "";
    if (needsPerson) {
      note("the clients outside are not served: " + reason);
      if (isServed(inside)) {
        reason +=
            ", while the cut-off part acknowledges writes that are lost when a person stops it";
      }
    } else if (isServed(inside)) {
      reason = "two primaries acknowledge writes until a person stops one";
    }
    if (!reason.isEmpty()) {
      awaitPerson();
    }
    if (installation.survivors().isEmpty()) {
      Duration rpo = lostPeriod(write -> isAfterIncident(write.sent()));
      return result(Optional.of(Rescue.NOBODY), reason, Optional.empty(), rpo);
    }
    if (needsPerson) {
      note("the person reduces the cluster to the remaining copies"
          + (layout.dropsDeadCopies() ? ", whether they are in sync or not" : ""));
      cluster.await(outside.writeTo(installation.promoteByHand()));
      cluster.runFor(takeover());
    }
    return audit(needsPerson ? Rescue.PERSON : Rescue.FAILOVER, reason);
  }

  /** Runs up to the worst moment: a health check has just passed, and writes are in flight. */
  private void warmUp() {
    cluster.runFor(SECOND);
    if (layout.design().automatic().isPresent()) {
      installation.startFailover();
    }
    for (int write = 0; write < BURST; write++) {
      cluster.await(outside.writeTo(installation.primary()));
      cluster.runFor(BURST_INTERVAL);
    }
  }

  private void fail() {
    failedAt = now();
    note(incident.words());
    cluster.listen(this::narrate);
    installation.cutOff();
    if (!incident.isCut()) {
      installation.destroyFailedPart();
    }
    cluster.await(outside.writeTo(installation.primary()));
  }

  private void awaitFailover() {
    cluster.runFor(settling);
    if (layout.design().automatic().isPresent()) {
      Duration played = layout.playedDetection().silence();
      skipped = layout.design().detection().silence().minus(played);
      cluster.runFor(Collections.max(List.of(played.plus(VOTING).minus(settling), Duration.ZERO)));
      if (installation.orchestrator().epoch() > 1) {
        cluster.runFor(SECOND.plus(takeover()));
      }
    }
  }

  /** Enough for a new primary to serve. */
  private Duration takeover() {
    return settling.plus(layout.design().delays().longest().multipliedBy(FAILOVER_MESSAGES));
  }

  /** The last second is played, to see who still acknowledges writes. */
  private void awaitPerson() {
    Design design = layout.design();
    Duration rest =
        failedAt.plus(design.detection().silence()).plus(design.decision()).minus(now());
    if (!rest.isNegative()) {
      Duration played = Collections.min(List.of(rest, SECOND));
      skipped = skipped.plus(rest.minus(played));
      cluster.runFor(played);
    }
    note("a person has decided" + (incident.isCut() ? ", and stops the cut-off part" : ""));
    installation.stopFailedPart();
  }

  private boolean isServed(Clients clients) {
    Duration recently = now().minus(SECOND);
    return clients.state().acknowledged().stream()
        .anyMatch(write -> write.sent().compareTo(recently) >= 0);
  }

  /** Compares what was acknowledged with what the last primary has. */
  private Run audit(Rescue rescue, String reason) {
    String node = outside.state().primary();
    long epoch = installation.epoch(node);
    Map<String, String> content = installation.content(node);
    List<Write> kept = outside.state().acknowledged().stream()
        .filter(write -> isAfterIncident(write.sent()) && content.containsKey(write.key()))
        .toList();
    Optional<Write> resumed =
        kept.stream().filter(write -> write.epoch() == epoch).findFirst();
    resumed.ifPresent(write -> steps.add(new Step(
        write.acknowledged().minus(failedAt),
        installation.machine(node) + " serves the clients outside")));
    Optional<Duration> rto = resumed.map(write -> longestOutage(failedAt, kept));
    Duration rpo = lostPeriod(write -> !content.containsKey(write.key()));
    return result(epoch == 1 ? Optional.empty() : Optional.of(rescue), reason, rto, rpo);
  }

  /** The longest time without one of these writes. A wait that is skipped during service is none. */
  static Duration longestOutage(Duration failedAt, List<Write> kept) {
    Duration longest = kept.get(0).acknowledged().minus(failedAt);
    for (int i = 1; i < kept.size(); i++) {
      Write before = kept.get(i - 1);
      Write next = kept.get(i);
      if (next.played().minus(before.played()).compareTo(Clients.INTERVAL.multipliedBy(2)) > 0) {
        Duration outage = next.acknowledged().minus(before.acknowledged());
        longest = Collections.max(List.of(longest, outage));
      }
    }
    return longest;
  }

  /** The period that covers the incident and all lost writes, rounded up to the next write. */
  private Duration lostPeriod(Predicate<Write> isLost) {
    List<Write> lost = Stream.of(inside, outside)
        .flatMap(clients -> clients.state().acknowledged().stream())
        .filter(isLost)
        .sorted(Comparator.comparing(Write::acknowledged))
        .toList();
    if (lost.isEmpty()) {
      return Duration.ZERO;
    }
    Duration from = Collections.min(List.of(lost.get(0).sent(), failedAt));
    Write last = lost.get(lost.size() - 1);
    if (!isAfterIncident(last.sent())) {
      return failedAt.minus(from);
    }
    steps.add(new Step(
        last.acknowledged().minus(failedAt),
        "the cut-off part acknowledges the last of the writes that will be lost"));
    return last.acknowledged().plus(Clients.INTERVAL).minus(from);
  }

  private Run result(Optional<Rescue> rescue, String reason, Optional<Duration> rto, Duration rpo) {
    steps.sort(Comparator.comparing(Step::after));
    return new Run(incident, seed, rescue, reason, rto, Optional.of(rpo), steps);
  }

  private void narrate(TraceEvent event) {
    if (event instanceof TraceEvent.RoleChanged change) {
      String machine = installation.machine(change.node());
      if (change.node().equals(Installation.ORCHESTRATOR)) {
        note("the orchestrator on " + machine + " enters the phase " + change.role());
      } else if (change.role().equals("leader")) {
        note(machine + " is the primary of epoch " + change.epoch());
      }
    } else if (event instanceof TraceEvent.Noted noted
        && cluster.members().contains(noted.node())
        && !ReplicaNotes.isLagAlarm(noted.remark())
        && !ReplicaNotes.isInSync(noted.remark())) {
      note(installation.machine(noted.node()) + ": " + installation.translated(noted.remark()));
    }
  }

  private void note(String what) {
    steps.add(new Step(now().minus(failedAt), what));
  }

  private boolean isAfterIncident(Duration time) {
    return time.compareTo(failedAt) >= 0;
  }

  private Duration now() {
    return cluster.now().plus(skipped);
  }
}
