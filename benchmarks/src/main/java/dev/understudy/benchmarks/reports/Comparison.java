package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The figure of one of our rows, divided by that of another row of the same kind.
 *
 * @param what both rows, in words
 * @param ours our system and its mode
 * @param other the other system and its mode
 * @param aim the limit for the ratio: from below for writes per second, otherwise from above
 */
record Comparison(Measure measure, String what, String ours, String other, double aim) {
  /** A figure of the rows with this number of writes in flight. */
  record Measure(String words, int concurrency, Function<WriteCost, Figure> figure) {}

  private static final Measure P50 = new Measure("p50", 1, WriteCost::p50Micros);
  private static final Measure RATE = new Measure("writes/s", 256, WriteCost::writesPerSecond);
  private static final Measure CPU = new Measure("CPU", 256, WriteCost::cpuMicros);
  private static final String QUORUM = "replica QUORUM";
  private static final String PARALLEL = "parallel QUORUM";
  private static final String RAFT = "raft QUORUM";
  private static final String FLOOR = "floor QUORUM";

  /** All comparisons, in the order of the report. */
  static final List<Comparison> ALL = List.of(
      new Comparison(P50, "quorum / floor", QUORUM, FLOOR, 1.25),
      new Comparison(P50, "quorum with parallel sync / floor", PARALLEL, FLOOR, 1.25),
      new Comparison(P50, "raft / floor", RAFT, FLOOR, 1.25),
      new Comparison(P50, "sync / floor to all", "replica SYNC", "floor SYNC", 1.5),
      new Comparison(P50, "async / quorum", "replica ASYNC", QUORUM, 0.1),
      new Comparison(RATE, "quorum / floor", QUORUM, FLOOR, 0.6),
      new Comparison(RATE, "quorum with parallel sync / floor", PARALLEL, FLOOR, 0.6),
      new Comparison(RATE, "raft / floor", RAFT, FLOOR, 0.6),
      new Comparison(RATE, "sync / floor to all", "replica SYNC", "floor SYNC", 0.5),
      new Comparison(RATE, "quorum / MicroRaft", QUORUM, "microRaft QUORUM", 1.0),
      new Comparison(RATE, "raft / MicroRaft", RAFT, "microRaft QUORUM", 1.5),
      new Comparison(CPU, "quorum / floor", QUORUM, FLOOR, 1.25),
      new Comparison(CPU, "sync / floor to all", "replica SYNC", "floor SYNC", 1.25));

  /** The ratio, if both were measured. */
  Optional<Ratio> of(List<WriteCost> rows, Kind kind) {
    String words = measure.words() + " at " + measure.concurrency() + ", " + what + kind.suffix();
    return find(rows, ours)
        .flatMap(figure -> find(rows, other).map(figure::over))
        .map(ratio -> measure.equals(RATE)
            ? Ratio.atLeast(words, kind.members(), ratio, aim)
            : Ratio.atMost(words, kind.members(), ratio, aim));
  }

  private Optional<Figure> find(List<WriteCost> rows, String name) {
    return rows.stream()
        .filter(row -> row.concurrency() == measure.concurrency())
        .filter(row -> name.equals(row.system() + " " + row.mode()))
        .map(measure.figure())
        .findFirst();
  }
}
