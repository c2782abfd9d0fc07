package dev.understudy.standby;

import dev.understudy.checker.DrillReport;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The results of many runs of a drill.
 *
 * @param name a word that identifies them, such as {@code hot}
 * @param runs the runs, at least one, in order
 */
public record StandbyReport(String name, List<StandbyRun> runs) {
  /** Refuses an empty list of runs. */
  public StandbyReport {
    runs = List.copyOf(runs);
    if (runs.isEmpty()) {
      throw new IllegalArgumentException("a report needs at least one run");
    }
  }

  /** RPO and RTO of the runs, as clients saw them. */
  public DrillReport drills() {
    return new DrillReport(runs.stream().map(StandbyRun::drill).toList());
  }

  /** The number of machines that always run. */
  public int machines() {
    return runs.get(0).cost().machines();
  }

  /** The mean of one of the costs over all runs. */
  public double mean(ToDoubleFunction<Cost> figure) {
    return runs.stream().map(StandbyRun::cost).mapToDouble(figure).average().orElse(0);
  }

  /** The mean of the median lag, in milliseconds; 0 if there is no asynchronous standby. */
  public double meanLag() {
    return runs.stream().mapToDouble(run -> run.lag().p50()).average().orElse(0);
  }

  /** The mean duration of each phase in seconds, as the parts of a stacked bar. */
  public double[] meanSeconds() {
    double[] mean = new double[Phase.values().length];
    for (StandbyRun run : runs) {
      double[] seconds = run.seconds();
      for (int i = 0; i < mean.length; i++) {
        mean[i] += seconds[i] / runs.size();
      }
    }
    return mean;
  }

  /** The broken promises of all runs, each with its seed. */
  public List<String> violations() {
    return drills().violations();
  }
}
