package dev.understudy.checker;

import dev.understudy.checker.internal.Objections;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * The results of many runs of a drill. A run that did not recover has no RTO, and its loss is not
 * completely known. Such runs are counted, but not part of any {@link Distribution}.
 *
 * @param runs the runs, in order
 */
public record DrillReport(List<DrillRun> runs) {
  public DrillReport {
    runs = List.copyOf(runs);
  }

  /** The number of acknowledged writes. */
  public long acknowledged() {
    return runs.stream().mapToLong(DrillRun::acknowledged).sum();
  }

  /** The number of lost acknowledged writes, including those in runs that did not recover. */
  public long lost() {
    return runs.stream().mapToLong(DrillRun::lost).sum();
  }

  /** The number of records that nodes deleted and set aside for their operator. */
  public long setAside() {
    return runs.stream().mapToLong(DrillRun::setAside).sum();
  }

  /** The number of runs in which a node set records aside. */
  public long runsWithSetAside() {
    return runs.stream().filter(run -> run.setAside() > 0).count();
  }

  /** The number of runs that lost writes. */
  public long runsWithLoss() {
    return runs.stream().filter(run -> run.lost() > 0).count();
  }

  /** The number of runs that did not recover. */
  public long notRecovered() {
    return runs.stream().filter(run -> !run.isRecovered()).count();
  }

  /** The RPO of each run that recovered, in milliseconds. */
  public Distribution rpoMillis() {
    return Distribution.of(runs.stream()
        .filter(DrillRun::isRecovered)
        .mapToDouble(run -> millis(run.rpo()))
        .toArray());
  }

  /** The RTO of each run that recovered, in milliseconds. */
  public Distribution rtoMillis() {
    return Distribution.of(runs.stream()
        .filter(DrillRun::isRecovered)
        .mapToDouble(run -> millis(run.rto().orElseThrow()))
        .toArray());
  }

  /** The total virtual time of all runs. */
  public Duration simulated() {
    return runs.stream().map(DrillRun::simulated).reduce(Duration.ZERO, Duration::plus);
  }

  /** All broken promises of all runs, each with its seed. */
  public List<String> violations() {
    return Objections.ofAll(runs.stream().map(DrillRun::violations));
  }

  /** The figures in one line. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d runs: %s%d of %d acknowledged writes lost, RPO %s, RTO %s, %d not recovered, %d violations",
        runs.size(),
        notRecovered() > 0 ? "at least " : "",
        lost(),
        acknowledged(),
        rpoMillis(),
        rtoMillis(),
        notRecovered(),
        violations().size());
  }

  private static double millis(Duration duration) {
    return duration.toNanos() / 1e6;
  }

  /**
   * Measured values in ascending order.
   *
   * @param values the values
   */
  public record Distribution(List<Double> values) {
    public Distribution {
      values = List.copyOf(values);
    }

    static Distribution of(double[] values) {
      return new Distribution(Arrays.stream(values).sorted().boxed().toList());
    }

    /** The median; empty if there are no values. */
    public OptionalDouble p50() {
      return percentile(50);
    }

    /** The 99th percentile; empty if there are no values. */
    public OptionalDouble p99() {
      return percentile(99);
    }

    /** The greatest value; empty if there are none. */
    public OptionalDouble max() {
      return percentile(100);
    }

    /**
     * A percentile, by the nearest-rank method.
     *
     * @param percent from 1 to 100
     */
    public OptionalDouble percentile(int percent) {
      if (percent < 1 || percent > 100) {
        throw new IllegalArgumentException("a percentile lies between 1 and 100 but is " + percent);
      }
      long rank = (percent * (long) values.size() + 99) / 100;
      return values.isEmpty()
          ? OptionalDouble.empty()
          : OptionalDouble.of(values.get((int) rank - 1));
    }

    @Override
    public String toString() {
      return values.isEmpty()
          ? "unknown"
          : String.format(
              Locale.ROOT,
              "p50 %.1f ms, p99 %.1f ms, max %.1f ms",
              p50().getAsDouble(),
              p99().getAsDouble(),
              max().getAsDouble());
    }
  }
}
