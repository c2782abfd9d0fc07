package dev.understudy.benchmarks;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The figure of one of our rows, divided by that of another row of the same kind.
 *
 * @param concurrency the concurrency of both rows
 * @param system our system
 * @param mode its mode
 * @param aim the limit for the ratio, from above or below
 */
record Comparison(
    String what,
    int concurrency,
    Function<WriteCost, Figure> figure,
    String system,
    String mode,
    String otherSystem,
    String otherMode,
    double aim,
    boolean isAtMost) {
  private static final double DREAM = 1.25; // for the processor time that a protocol adds

  /** All comparisons, in the order of the report. */
  static final List<Comparison> ALL = List.of(
      latency("quorum / floor", "QUORUM", "floor", "QUORUM", 1.25),
      latency("quorum with parallel sync / floor", "QUORUM", "floor", "QUORUM", 1.25)
          .by("parallel"),
      latency("raft / floor", "QUORUM", "floor", "QUORUM", 1.25).by("raft"),
      latency("sync / floor to all", "SYNC", "floor", "SYNC", 1.5),
      latency("async / floor", "ASYNC", "floor", "ASYNC", 1.5),
      latency("async / quorum", "ASYNC", "replica", "QUORUM", 0.1),
      rate("quorum / floor", "QUORUM", "floor", 0.6),
      rate("quorum with parallel sync / floor", "QUORUM", "floor", 0.6).by("parallel"),
      rate("raft / floor", "QUORUM", "floor", 0.6).by("raft"),
      rate("sync / floor to all", "SYNC", "floor", 0.5),
      rate("async / floor", "ASYNC", "floor", 0.5),
      rate("quorum / MicroRaft", "QUORUM", "microRaft", 1.0),
      rate("raft / MicroRaft", "QUORUM", "microRaft", 1.5).by("raft"),
      tail("quorum / floor"),
      tail("quorum with parallel sync / floor").by("parallel"),
      tail("raft / floor").by("raft"),
      cpu("quorum / floor", "QUORUM"),
      cpu("sync / floor to all", "SYNC"),
      cpu("async / floor", "ASYNC"));

  private static Comparison latency(
      String what, String mode, String otherSystem, String otherMode, double aim) {
    return new Comparison(
        "p50 at 1, " + what,
        1,
        WriteCost::p50Micros,
        "replica",
        mode,
        otherSystem,
        otherMode,
        aim,
        true);
  }

  private static Comparison rate(String what, String mode, String otherSystem, double aim) {
    return new Comparison(
        "writes/s at 256, " + what,
        256,
        WriteCost::writesPerSecond,
        "replica",
        mode,
        otherSystem,
        mode,
        aim,
        false);
  }

  private static Comparison tail(String what) {
    return new Comparison(
        "p99 at 256, " + what, 256, WriteCost::p99Micros, "replica", "QUORUM", "floor", "QUORUM", 1.3, true);
  }

  private static Comparison cpu(String what, String mode) {
    return new Comparison(
        "CPU at 256, " + what,
        256,
        WriteCost::cpuMicros,
        "replica",
        mode,
        "floor",
        mode,
        DREAM,
        true);
  }

  private Comparison by(String ours) {
    return new Comparison(
        what, concurrency, figure, ours, mode, otherSystem, otherMode, aim, isAtMost);
  }

  /**
   * The ratio, if both were measured. With disks ASYNC also waits for one, so it is not faster
   * there. The 99th percentile has an aim only with disks.
   */
  Optional<Ratio> of(List<WriteCost> rows, Kind kind) {
    Optional<Figure> ours = find(rows, system, mode);
    Optional<Figure> other = find(rows, otherSystem, otherMode);
    boolean isMeant = kind.onDisk() ? !otherSystem.equals("replica") : !what.startsWith("p99");
    if (ours.isEmpty() || other.isEmpty() || !isMeant) {
      return Optional.empty();
    }
    Figure value = ours.get().over(other.get());
    String words = what + kind.suffix();
    return Optional.of(
        isAtMost
            ? Ratio.atMost(words, kind.members(), value, aim)
            : Ratio.atLeast(words, kind.members(), value, aim));
  }

  private Optional<Figure> find(List<WriteCost> rows, String system, String ofMode) {
    return rows.stream()
        .filter(row -> row.is(system, ofMode, concurrency))
        .map(figure)
        .findFirst();
  }
}
