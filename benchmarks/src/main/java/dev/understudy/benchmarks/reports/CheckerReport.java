package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;
import java.util.Locale;

/**
 * How long it takes to check recorded histories in a warm process, without reading the files.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param warmUp the warm-up before the measurement, in words
 * @param rows a row for each file
 */
public record CheckerReport(
    String schema, boolean quick, Machine machine, String warmUp, List<Row> rows) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-checker-1";

  /**
   * One history.
   *
   * @param file its name
   * @param model the model that judges it
   * @param operations the number of operations
   * @param verdict the verdict: linearizable, not linearizable or unknown
   * @param millis how long a check takes
   */
  public record Row(String file, String model, int operations, String verdict, Figure millis) {}

  /** All rows as a table. */
  public Table table() {
    return Display.table(
        List.of("history", "model", "operations", "verdict", "best ms", "median ms (interval)"),
        rows.stream()
            .map(row -> Display.row(
                row.file(),
                row.model(),
                String.valueOf(row.operations()),
                row.verdict(),
                number(row.millis().least()),
                row.millis().text()))
            .toList());
  }

  private static String number(double millis) {
    return String.format(Locale.ROOT, "%,.3f", millis);
  }
}
