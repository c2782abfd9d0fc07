package dev.understudy.recovery;

import dev.understudy.checker.DrillRun;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cost of a lost database in one run.
 *
 * @param setting the settings of the run
 * @param restoredBytes the number of bytes on the new machine's disk after the restore
 * @param replayed the number of records that were replayed for the verification
 * @param steps how long each step took; a step that was not reached is missing
 * @param sinceBackup the time from the beginning of the last backup to the failure
 * @param drill RPO and RTO as clients saw them
 */
public record RestoreRun(
    RestoreDrill.Setting setting,
    long restoredBytes,
    long replayed,
    Map<Step, Duration> steps,
    Duration sinceBackup,
    DrillRun drill) {

  /** Copies the map. */
  public RestoreRun {
    steps = Collections.unmodifiableMap(new TreeMap<>(steps));
  }

  /** All steps together. */
  public Duration total() {
    return steps.values().stream().reduce(Duration.ZERO, Duration::plus);
  }

  /** The steps in seconds, in their order: the parts of a stacked bar. */
  public double[] seconds() {
    return Arrays.stream(Step.values())
        .mapToDouble(step -> steps.getOrDefault(step, Duration.ZERO).toMillis() / 1000.0)
        .toArray();
  }
}
