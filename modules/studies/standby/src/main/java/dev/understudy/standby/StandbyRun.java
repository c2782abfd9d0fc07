package dev.understudy.standby;

import dev.understudy.checker.DrillRun;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The cost of one failure with one kind of standby.
 *
 * @param kind the kind
 * @param phases how long each phase took; a phase that was not reached is missing
 * @param sinceBackup cold: the time from the begin of the last backup to the failure; zero without
 *     one
 * @param lag the lag of the asynchronous standby, if there is one
 * @param cost what the standby costs in normal operation
 * @param drill RPO and RTO as clients saw them
 */
public record StandbyRun(
    StandbyKind kind,
    Map<Phase, Duration> phases,
    Duration sinceBackup,
    Lag lag,
    Cost cost,
    DrillRun drill) {

  /** Copies the map. */
  public StandbyRun {
    EnumMap<Phase, Duration> copy = new EnumMap<>(Phase.class);
    copy.putAll(phases);
    phases = Collections.unmodifiableMap(copy);
  }

  StandbyRun violating(String violation) {
    return new StandbyRun(kind, phases, sinceBackup, lag, cost, drill.violating(violation));
  }

  /** The total duration of the phases. */
  public Duration total() {
    return phases.values().stream().reduce(Duration.ZERO, Duration::plus);
  }

  /** The durations of the phases in seconds, in order, as the parts of a stacked bar. */
  public double[] seconds() {
    double[] seconds = new double[Phase.values().length];
    for (Phase phase : Phase.values()) {
      seconds[phase.ordinal()] = phases.getOrDefault(phase, Duration.ZERO).toMillis() / 1000.0;
    }
    return seconds;
  }
}
