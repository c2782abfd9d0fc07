package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.RecordingBenchmark;
import dev.understudy.benchmarks.SimulatorBenchmark;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;

/**
 * The results of {@link SimulatorBenchmark} and {@link RecordingBenchmark}.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param rows a row for each figure
 * @param ratios the speed with recording divided by the speed without
 */
public record SimulatorReport(
    String schema, boolean quick, Machine machine, List<Row> rows, List<Ratio> ratios) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-simulator-1";

  /**
   * One figure.
   *
   * @param what what was counted
   * @param parameters the parameters of the benchmark
   * @param perSecond the number per second
   */
  public record Row(String what, String parameters, Figure perSecond) {}

  /** All rows as a table. */
  public Table table() {
    return Display.table(
        List.of("simulator, per second", "", "median (interval)"),
        rows.stream()
            .map(
                row -> Display.row(row.what(), row.parameters(), row.perSecond().text()))
            .toList());
  }
}
