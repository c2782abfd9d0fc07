package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.ReplicationBenchmark;
import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The results of {@link ReplicationBenchmark}, measured in one run.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param rounds the number of new JVMs in which each row was measured
 * @param iterations the number of measured turns of a row in each of them
 * @param rows a row for each system, mode, kind and concurrency
 * @param ratios figures of this run divided by each other, which are more reliable than the figures
 * @param memory the memory used with and without a follower that is cut off; empty if it was not
 *     measured
 */
public record ReplicationReport(
    String schema,
    boolean quick,
    Machine machine,
    int rounds,
    int iterations,
    List<WriteCost> rows,
    List<Ratio> ratios,
    List<Retained> memory) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-replication-2";

  /** All rows with their medians. */
  public Table table() {
    return Display.table(
        List.of(
            "kept",
            "value",
            "members",
            "under way",
            "system",
            "writes/s",
            "p50 µs",
            "p99 µs",
            "CPU µs"),
        rows.stream()
            .map(row -> Display.row(
                row.onDisk() ? "disk" : "memory",
                Kind.words(row.bytes()),
                row.members(),
                row.concurrency(),
                row.name(),
                row.writesPerSecond().text(),
                row.p50Micros().text(),
                row.p99Micros().text(),
                row.cpuMicros().text()))
            .toList());
  }

  /** The memory used; empty if it was not measured. */
  public Optional<Table> memoryTable() {
    return memory.isEmpty()
        ? Optional.empty()
        : Optional.of(Display.table(
            List.of(
                "followers",
                "writes",
                "lag, entries",
                "log, entries",
                "heap, KiB",
                "after 4 times as many"),
            memory.stream()
                .map(one -> Display.row(
                    one.name(),
                    one.writes(),
                    one.lag().text(),
                    one.entries().text(),
                    one.kibAtFirst().text(),
                    one.kibAtLast().text()))
                .toList()));
  }

  /** The latency of a single write. */
  String latency() {
    return bars(
        "Median latency of a single write (members × mode)",
        "p50 with one write under way, µs",
        1,
        row -> isUsual(row.kind()),
        WriteCost::p50Micros);
  }

  /** The throughput with many writes under way. */
  String throughput() {
    return bars(
        "Throughput with many writes under way (members × mode)",
        "thousand writes/s with 256 under way",
        256,
        row -> isUsual(row.kind()),
        row -> thousands(row.writesPerSecond()));
  }

  /** The same with copies that are synced to disk; empty if it was not measured. */
  Optional<String> throughputOnDisk() {
    return rows.stream().noneMatch(row -> row.onDisk() && row.concurrency() == 256)
        ? Optional.empty()
        : Optional.of(bars(
            "Throughput with many synced writes under way (value × mode)",
            "thousand writes/s with 256 under way",
            256,
            WriteCost::onDisk,
            row -> thousands(row.writesPerSecond())));
  }

  private static boolean isUsual(Kind kind) {
    return kind.bytes() == Kind.SHORT && !kind.onDisk();
  }

  private String bars(
      String title,
      String label,
      int concurrency,
      Predicate<WriteCost> which,
      Function<WriteCost, Figure> figure) {
    Drawing drawing = new Drawing(title, "Pale bars are the intervals from the forks");
    List<Drawing.Bar> bars = rows.stream()
        .filter(row -> row.concurrency() == concurrency && which.test(row))
        .map(row -> new Drawing.Bar(
            (row.onDisk() ? Kind.words(row.bytes()) : row.members()) + " × " + row.name(),
            !List.of("floor", "microRaft").contains(row.system()),
            figure.apply(row)))
        .toList();
    return drawing.finish(drawing.bars(72, label, bars) + 16);
  }

  private static Figure thousands(Figure figure) {
    return Figure.of(figure.values().stream().map(value -> value / 1000).toList());
  }
}
