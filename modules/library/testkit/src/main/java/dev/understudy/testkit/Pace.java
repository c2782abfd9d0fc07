package dev.understudy.testkit;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Step;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.testkit.MachineChaos.Check;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Fits the runs to the timeouts of a design. Schedules last a few seconds, so with long timeouts they
 * would end before the first leader is elected. An election does not tell its timeout, so this is measured.
 *
 * @param start when the steps begin
 * @param factor by which their times are stretched
 * @param maxWait for whatever must happen after the faults
 */
record Pace(Duration start, long factor, Duration maxWait) {
  /** For a design that has a leader, and replaces it, in less than two seconds. */
  static final Pace USUAL = new Pace(Duration.ZERO, 1, Duration.ofMinutes(1));

  private static final Duration MAX_ELECTION = Duration.ofMinutes(10);

  /** Measures the first election, the replacement of a leader that is cut off, and its return. */
  static Pace of(Blueprint design, List<String> members, boolean needsFailover) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.keep(Keep.NOTHING);
      design.start(cluster, members.toArray(String[]::new));
      if (!cluster.waitFor(() -> !cluster.leaders().isEmpty(), MAX_ELECTION)) {
        throw new AssertionError("without any fault, " + design + " has no leader after "
            + MAX_ELECTION.toMinutes() + " minutes, so no command was tried: give it shorter"
            + " timeouts and leases, or correct its election or the parts of your own");
      }
      Duration first = cluster.now();
      Duration failover =
          members.size() > 1 ? replaceLeader(design, cluster, needsFailover) : Duration.ZERO;
      long factor = Collections.max(List.of(1L, first.toSeconds(), failover.toSeconds()));
      Duration reboot = timeUntilAllRun(cluster);
      return new Pace(
          factor == 1 ? Duration.ZERO : first,
          factor,
          USUAL.maxWait.multipliedBy(factor).plus(reboot.multipliedBy(members.size())));
    }
  }

  /** Zero if nobody takes over, and nobody needs to. */
  private static Duration replaceLeader(Blueprint design, Cluster cluster, boolean needsFailover) {
    Duration before = cluster.now();
    String old = cluster.leaders().get(0);
    cluster.cutOff(old);
    boolean isReplaced = cluster.waitFor(
        () -> cluster.leaders().stream().anyMatch(leader -> !leader.equals(old)), MAX_ELECTION);
    cluster.heal();
    if (!isReplaced && needsFailover) {
      throw new AssertionError("the verdict is unknown: in " + design + ", no member replaces a"
          + " leader that is cut off for " + MAX_ELECTION.toMinutes() + " minutes, so no run"
          + " would test a failover. Give it shorter timeouts. " + Check.FAILOVER.advice());
    }
    return isReplaced ? cluster.now().minus(before) : Duration.ZERO;
  }

  /** A power switch may keep the old leader off for long. */
  private static Duration timeUntilAllRun(Cluster cluster) {
    Duration before = cluster.now();
    cluster.waitFor(() -> cluster.members().stream().allMatch(cluster::isRunning), MAX_ELECTION);
    return cluster.now().minus(before);
  }

  Schedule fit(Schedule usual) {
    return usual
        .withLength(fit(usual.length()))
        .withSteps(usual.steps().stream().map(this::fit).toList());
  }

  private Step fit(Step step) {
    return step instanceof Step.Break fault && fault.lasting() != null
        ? new Step.Break(fit(step.at()), fault.fault(), fault.lasting().multipliedBy(factor))
        : step.at(fit(step.at()));
  }

  private Duration fit(Duration moment) {
    return start.plus(moment.multipliedBy(factor));
  }
}
