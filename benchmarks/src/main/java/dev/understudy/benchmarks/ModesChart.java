package dev.understudy.benchmarks;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesReport.Row;
import java.util.Locale;

/** Draws p50 and p99 of each mode on one logarithmic axis, because they span four decades. */
final class ModesChart {
  private static final int WIDTH = 630;
  private static final int LEFT = 240; // of the axis
  private static final int RIGHT = 490;
  private static final int LINE = 22;
  private static final String COLOUR = "#0072b2";

  private final StringBuilder svg = new StringBuilder();
  private final int lowest; // powers of ten, in microseconds
  private final int highest;
  private int y = 56;

  private ModesChart(ModesReport report) {
    lowest = (int) Math.floor(
        Math.log10(report.rows().stream().mapToDouble(Row::p50Micros).min().orElseThrow()));
    highest = 1
        + (int) Math.floor(
            Math.log10(report.rows().stream().mapToDouble(Row::p99Micros).max().orElseThrow()));
  }

  static String svg(ModesReport report) {
    ModesChart chart = new ModesChart(report);
    chart.head(report);
    for (Setting setting : Setting.values()) {
      chart.y += LINE + 8;
      chart.text(12, chart.y, "start", "bold", ModesReport.words(setting));
      report.rows().stream().filter(row -> row.setting() == setting).forEach(chart::row);
    }
    return chart.finish();
  }

  private void head(ModesReport report) {
    text(12, 24, "start", "bold", "How long one write waits");
    text(
        12,
        44,
        "start",
        "normal",
        "Three replicas in one JVM, values of " + Kind.words(report.bytes())
            + ", one write at a time");
    text(RIGHT + 60, y + LINE + 8, "end", "bold", "● p50");
    text(WIDTH - 12, y + LINE + 8, "end", "bold", "○ p99");
  }

  private void row(Row row) {
    y += LINE;
    for (int power = lowest; power <= highest; power++) {
      double x = x(Math.pow(10, power));
      add("<path d='M%.1f %d v%d' stroke='#cfd8dc'/>", x, y - 15, LINE);
    }
    double p50 = x(row.p50Micros());
    double p99 = x(row.p99Micros());
    add("<path d='M%.1f %d H%.1f' stroke='%s' stroke-width='2'/>", p50, y - 4, p99, COLOUR);
    add("<circle cx='%.1f' cy='%d' r='4' fill='#fff' stroke='%s'/>", p99, y - 4, COLOUR);
    add("<circle cx='%.1f' cy='%d' r='5' fill='%s'/>", p50, y - 4, COLOUR);
    text(12, y, "start", "normal", row.implementation());
    text(LEFT - 10, y, "end", "normal", ModesReport.words(row.mode()));
    text(RIGHT + 60, y, "end", "normal", ModesReport.time(row.p50Micros()));
    text(WIDTH - 12, y, "end", "normal", ModesReport.time(row.p99Micros()));
  }

  private String finish() {
    for (int power = highest - 1; power >= lowest; power -= 2) {
      double micros = Math.pow(10, power);
      text(x(micros), y + LINE + 2, "middle", "normal", ModesReport.time(micros));
    }
    return ("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %1$s %2$s' width='%1$s' height='%2$s'"
                + " font-family='sans-serif' font-size='14' fill='#263238'>\n"
                + "<rect width='%1$s' height='%2$s' fill='#fff'/>\n")
            .formatted(WIDTH, y + LINE + 14)
        + svg
        + "</svg>\n";
  }

  private double x(double micros) {
    return LEFT + (RIGHT - LEFT) * (Math.log10(micros) - lowest) / (highest - lowest);
  }

  private void text(double x, int baseline, String anchor, String weight, String words) {
    add(
        "<text x='%.1f' y='%d' text-anchor='%s' font-weight='%s'>%s</text>",
        x, baseline, anchor, weight, words);
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
