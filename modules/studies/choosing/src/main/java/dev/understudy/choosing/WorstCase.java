package dev.understudy.choosing;

import dev.understudy.choosing.Design.Backup;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.choosing.Run.Step;
import dev.understudy.replication.SemiSync;
import dev.understudy.standby.Phase;
import dev.understudy.standby.Setting;
import dev.understudy.standby.StandbyDrill;
import dev.understudy.standby.StandbyKind;
import dev.understudy.standby.StandbyRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Raises the figures of a run to the worst case that follows from arithmetic: seeds can be lucky. */
final class WorstCase {
  private final Layout layout;
  private final Design design;
  private StandbyRun cold; // null until it is needed

  WorstCase(Layout layout) {
    this.layout = layout;
    design = layout.design();
  }

  Run of(Run run) {
    if (run.rescue().isEmpty()) {
      return run;
    }
    Rescue rescue = run.rescue().get();
    if (rescue == Rescue.NOBODY) {
      return design.backups().stream()
          .filter(backup -> !run.incident().hits(Place.inSite(design, backup.site())))
          .min(Comparator.comparing(Backup::every).thenComparingInt(backup -> -backup.readRate()))
          .map(backup -> restored(run, backup))
          .orElseGet(() -> with(run, rescue, Optional.empty(), Optional.empty(), run.steps()));
    }
    return with(
        run,
        rescue,
        atLeast(run.rto(), design.detection().silence()).map(election(run)::plus),
        atLeast(run.rpo(), unshipped(run)),
        run.steps());
  }

  /** An orchestrator needs no election, but a majority does: a round trip for pre-votes, and one for votes. */
  private Duration election(Run run) {
    if (!layout.countsElection() || !run.rescue().equals(Optional.of(Rescue.FAILOVER))) {
      return Duration.ZERO;
    }
    List<Place> voters =
        layout.voters().stream().filter(voter -> !run.incident().hits(voter)).toList();
    return voters.stream()
        .flatMap(one -> voters.stream().map(other -> layout.latency(one, other)))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO)
        .multipliedBy(4);
  }

  /** The period whose writes the failed part can acknowledge without any survivor having them. */
  private Duration unshipped(Run run) {
    Incident incident = run.incident();
    List<Place> copies = layout.copies();
    int needed = design.replication().copies(copies.size(), SemiSync.DEFAULT.followers());
    boolean isStoppedBeforeFallback =
        layout.fallback().isPresent() && run.rpo().equals(Optional.of(Duration.ZERO));
    boolean needsNoSurvivor = copies.stream().filter(incident::hits).count() >= needed
        || (incident.isCut() && Rule.acknowledgesAlone(design) && !isStoppedBeforeFallback);
    if (!incident.hits(layout.primary()) || !needsNoSurvivor) {
      return Duration.ZERO;
    }
    Duration lag = (copies.stream().allMatch(incident::hits) ? layout.learners() : copies)
        .stream()
            .filter(copy -> !incident.hits(copy))
            .map(copy -> layout.latency(layout.primary(), copy))
            .min(Duration::compareTo)
            .orElseThrow();
    return incident.isCut() ? lag.plus(design.detection().silence()) : lag;
  }

  /** The incident comes just before the next backup, so the whole interval is lost as well. */
  private Run restored(Run run, Backup backup) {
    Duration rto = design.detection().silence().plus(design.decision()).plus(restoreTime(backup));
    List<Step> steps = new ArrayList<>(run.steps());
    steps.add(new Step(
        rto,
        "%d GiB are restored from the backup in %s, which was up to %s old"
            .formatted(design.gigabytes(), backup.site(), Review.text(backup.every()))));
    return with(run, Rescue.BACKUP, Optional.of(rto), run.rpo().map(backup.every()::plus), steps);
  }

  /** From the decision to the first write: the drill of a cold standby, which stands for 1 GiB at the usual rate. */
  private Duration restoreTime(Backup backup) {
    if (cold == null) {
      Setting setting = Setting.USUAL.withBackupEvery(Duration.ofSeconds(5));
      cold = new StandbyDrill(StandbyKind.COLD, setting).run(1);
    }
    Duration reading = cold.phases().get(Phase.RESTORE);
    long scale = (long) design.gigabytes() * Backup.USUAL_READ_RATE;
    return cold.total()
        .minus(cold.phases().get(Phase.DETECT))
        .minus(reading)
        .plus(reading.multipliedBy(scale).dividedBy(backup.readRate()));
  }

  private static Optional<Duration> atLeast(Optional<Duration> measured, Duration least) {
    return measured.map(time -> Collections.max(List.of(time, least)));
  }

  private static Run with(
      Run run, Rescue rescue, Optional<Duration> rto, Optional<Duration> rpo, List<Step> steps) {
    return new Run(run.incident(), run.seed(), Optional.of(rescue), run.reason(), rto, rpo, steps);
  }
}
