package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.StorageBenchmark;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;

/**
 * The results of {@link StorageBenchmark}, measured in one run.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param rows a row for each figure
 * @param ratios figures of this run divided by each other or by their aims
 */
public record StorageReport(
    String schema, boolean quick, Machine machine, List<Row> rows, List<Ratio> ratios) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-storage-1";

  /**
   * One figure.
   *
   * @param what what was counted
   * @param perSecond the number per second
   */
  public record Row(String what, Figure perSecond) {}

  /** All rows as a table. */
  public Table table() {
    return Display.table(
        List.of("storage, per second", "median (interval)"),
        rows.stream()
            .map(row -> Display.row(row.what(), row.perSecond().text()))
            .toList());
  }
}
