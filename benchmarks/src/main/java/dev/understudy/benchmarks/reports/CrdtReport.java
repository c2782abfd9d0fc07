package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;

/**
 * The cost of replicated data types, compared with other libraries in the same run.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param missing what could not be measured, and why
 * @param rows a row for each figure
 * @param ratios our figures divided by those of other libraries, with their aims
 */
public record CrdtReport(
    String schema,
    boolean quick,
    Machine machine,
    List<String> missing,
    List<Row> rows,
    List<Ratio> ratios) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-crdt-1";

  /**
   * One figure.
   *
   * @param what what was measured
   * @param system the library
   * @param unit the unit
   */
  public record Row(String what, String system, String unit, Figure figure) {}

  /** All rows as a table. */
  public Table table() {
    return Display.table(
        List.of("crdt", "system", "unit", "median (interval)"),
        rows.stream()
            .map(row ->
                Display.row(row.what(), row.system(), row.unit(), row.figure().text()))
            .toList());
  }
}
