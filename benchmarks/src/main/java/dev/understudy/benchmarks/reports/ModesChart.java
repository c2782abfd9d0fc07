package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import java.util.List;

/** Draws p50 and p99 of each mode on one logarithmic axis, because they span four decades. */
final class ModesChart {
  private static final int LEFT = 240; // of the axis
  private static final int RIGHT = 490;
  private static final int LINE = 22;

  private final Drawing drawing = new Drawing(
      "How long one write waits",
      "Three replicas in one JVM, values of 1 KiB, one write at a time",
      "Pale bars are the intervals from the forks");
  private final int lowest; // powers of ten, in microseconds
  private final int highest;
  private int y = 92;

  private ModesChart(ModesReport report) {
    List<Row> rows = report.rows();
    double least = rows.stream()
        .mapToDouble(row -> row.p50().low())
        .reduce(report.hop().p50().low(), Math::min);
    double greatest = rows.stream().mapToDouble(row -> row.p99().high()).reduce(least, Math::max);
    lowest = (int) Math.floor(Math.log10(least));
    highest = (int) Math.floor(Math.log10(greatest)) + 1;
  }

  static String svg(ModesReport report) {
    return new ModesChart(report).draw(report);
  }

  private String draw(ModesReport report) {
    drawing.text(12, y, "start", "bold", "the floor");
    drawing.text(RIGHT + 60, y, "end", "bold", "● p50");
    drawing.text(Drawing.WIDTH - 12, y, "end", "bold", "○ p99");
    row(report.hop(), "to a loop and back", "#546e7a");
    for (Setting setting : report.rows().stream().map(Row::setting).distinct().toList()) {
      y += LINE + 8;
      drawing.text(12, y, "start", "bold", ModesReport.words(setting));
      report.rows().stream()
          .filter(row -> row.setting() == setting)
          .forEach(row ->
              row(row, ModesReport.words(row.mode()), row.isLearners() ? "#d55e00" : "#0072b2"));
    }
    for (int power = highest - 1; power >= lowest; power -= 2) {
      double micros = Math.pow(10, power);
      drawing.text(x(micros), y + LINE + 2, "middle", "normal", ModesReport.time(micros));
    }
    return drawing.finish(y + LINE + 14);
  }

  private void row(Row row, String words, String colour) {
    y += LINE;
    for (int power = lowest; power <= highest; power++) {
      double x = x(Math.pow(10, power));
      drawing.line(x, y - 15, x, y - 15 + LINE, Drawing.GRID, false);
    }
    drawing.line(x(row.p50Micros()), y - 4, x(row.p99Micros()), y - 4, colour, false);
    for (Figure figure : List.of(row.p50(), row.p99())) {
      drawing.interval(x(figure.low()), y - 4, x(figure.high()), y - 4, colour);
    }
    drawing.dot(x(row.p99Micros()), y - 4, colour, false);
    drawing.dot(x(row.p50Micros()), y - 4, colour, true);
    drawing.text(
        12, y, "start", "normal", row.implementation().replaceFirst("(.{16}).{2,}", "$1…"));
    drawing.text(LEFT - 10, y, "end", "normal", words);
    drawing.text(RIGHT + 60, y, "end", "normal", ModesReport.time(row.p50Micros()));
    drawing.text(Drawing.WIDTH - 12, y, "end", "normal", ModesReport.time(row.p99Micros()));
  }

  private double x(double micros) {
    return LEFT + (RIGHT - LEFT) * (Math.log10(micros) - lowest) / (highest - lowest);
  }
}
