package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.statistics.Figure;
import java.util.List;
import java.util.Locale;

/** A picture in SVG, for the charts that show intervals. */
final class Drawing {
  static final int WIDTH = 630;
  static final String GRID = "#cfd8dc";
  private static final List<String> SHAPES = List.of(
      "m-3.5 0 a3.5 3.5 0 1 0 7 0 a3.5 3.5 0 1 0 -7 0",
      "m-3.5 -3.5 h7 v7 h-7 z",
      "m0 -5 l4.5 8 h-9 z",
      "m0 -5 l5 5 l-5 5 l-5 -5 z");

  /** A line of a chart. Ours are blue, and others orange. */
  record Bar(String label, boolean isOurs, Figure figure) {}

  private final StringBuilder svg = new StringBuilder();

  Drawing(String title, String... notes) {
    text(12, 24, "start", "bold", title);
    for (int i = 0; i < notes.length; i++) {
      text(12, 44 + 19 * i, "start", "normal", notes[i]);
    }
  }

  void text(double x, double baseline, String anchor, String weight, String words) {
    add(
        "<text x='%.1f' y='%.1f' text-anchor='%s' font-weight='%s'>%s</text>",
        x, baseline, anchor, weight, words);
  }

  void line(double x, double y, double toX, double toY, String colour, boolean isDashed) {
    add(
        "<path d='M%.1f %.1f L%.1f %.1f' stroke='%s' stroke-dasharray='%s'/>",
        x, y, toX, toY, colour, isDashed ? "4 3" : "none");
  }

  /** A pale bar for an interval. */
  void interval(double x, double y, double toX, double toY, String colour) {
    add(
        "<path d='M%.1f %.1f L%.1f %.1f' stroke='%s' stroke-width='%d' opacity='.35'/>",
        x, y, toX, toY, colour, y == toY ? 12 : 3);
  }

  void dot(double x, double y, String colour, boolean isFull) {
    add(
        "<circle cx='%.1f' cy='%.1f' r='3.5' fill='%s' stroke='%s'/>",
        x, y, isFull ? colour : "#fff", colour);
  }

  /** A dot in the n-th of four shapes, which tell lines apart without colour. */
  void dot(double x, double y, int shape, String colour, boolean isFull) {
    add(
        "<path d='M%.1f %.1f %s' fill='%s' stroke='%s'/>",
        x, y, SHAPES.get(shape), isFull ? colour : "#fff", colour);
  }

  /** Draws bars on an axis that begins at zero, and returns the last baseline. */
  int bars(int top, String heading, List<Bar> bars) {
    int left =
        24 + 8 * bars.stream().mapToInt(bar -> bar.label().length()).max().orElse(0);
    int longestFigure =
        bars.stream().mapToInt(bar -> bar.figure().text().length()).max().orElse(0);
    int right = Math.min(430, WIDTH - 24 - 8 * longestFigure);
    double scale = (right - left)
        / bars.stream().mapToDouble(bar -> bar.figure().high()).max().orElse(1);
    text(12, top, "start", "bold", heading);
    int y = top;
    for (Bar bar : bars) {
      y += 22;
      Figure figure = bar.figure();
      String colour = bar.isOurs() ? "#0072b2" : "#d55e00";
      text(12, y, "start", "normal", bar.label());
      line(left, y - 4, left + scale * figure.median(), y - 4, colour, false);
      interval(left + scale * figure.low(), y - 4, left + scale * figure.high(), y - 4, colour);
      dot(left + scale * figure.median(), y - 4, colour, true);
      text(WIDTH - 12, y, "end", "normal", figure.text());
    }
    return y;
  }

  String finish(int height) {
    return ("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %1$s %2$s' width='%1$s' height='%2$s'"
            + " font-family='sans-serif' font-size='14' fill='#263238'>\n"
            + "<rect width='%1$s' height='%2$s' fill='#fff'/>\n%3$s</svg>\n")
        .formatted(WIDTH, height, svg);
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
