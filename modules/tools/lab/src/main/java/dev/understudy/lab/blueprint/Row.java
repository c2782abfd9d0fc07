package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.checker.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The runs of one design under one failure. Each figure is the worst of them.
 *
 * @param runs by seed; on event loops, by number
 */
record Row(Choice choice, Failure failure, BlueprintDrill drill, SortedMap<Long, Cost> runs) {
  <T extends Comparable<T>> T worst(Function<Cost, T> figure) {
    return runs.values().stream().map(figure).max(Comparator.naturalOrder()).orElseThrow();
  }

  /** The clients that were answered in every run. */
  List<String> answered() {
    return runs.get(runs.firstKey()).answered().stream()
        .filter(client -> runs.values().stream().allMatch(run -> run.answered().contains(client)))
        .toList();
  }

  /** Whether service returned in some run only because the drill ended the failure. */
  boolean waitsForRepair() {
    Duration length = drill.faultTime();
    return runs.values().stream().anyMatch(run -> run.rto().compareTo(length) >= 0);
  }

  /** "yes", "no" or "unknown". */
  String linearizable() {
    if (worst(run -> run.history() instanceof Verdict.NotLinearizable)) {
      return "no";
    }
    return worst(run -> run.history() instanceof Verdict.Unknown) ? "unknown" : "yes";
  }

  boolean hasConverged() {
    return runs.values().stream().allMatch(Cost::hasConverged);
  }
}
