package dev.understudy.display;

import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.chart.Scale;
import dev.understudy.display.internal.markup.Figure;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Series of points over two axes, with or without lines between them.
 *
 * @param title above the chart; may be empty
 * @param x the horizontal axis
 * @param y the vertical axis
 * @param series each gets its own colour, in this order
 * @param joined whether lines connect the points of a series; if not, it is a scatter chart
 */
public record LineChart(String title, Axis x, Axis y, List<Series> series, boolean joined)
    implements Chart {
  private static final int MANY_POINTS = 40;
  private static final int SPARSE_DOTS = 10; // on a line with more points than that
  private static final int MAX_POINTS_WITHOUT_SUMMARY = 40;

  /** Refuses an empty chart, an empty series, and numbers that an axis cannot show. */
  public LineChart {
    series = List.copyOf(series);
    if (series.isEmpty()) {
      throw new IllegalArgumentException("chart '" + title + "' has no series: give at least one");
    }
    for (Series one : series) {
      if (one.points().isEmpty()) {
        throw new IllegalArgumentException(
            "series '" + one.name() + "' has no points: give at least one");
      }
      for (Point point : one.points()) {
        check(one.name(), "x", point.x(), x);
        check(one.name(), "y", point.y(), y);
      }
    }
  }

  private static void check(String series, String which, double value, Axis axis) {
    String what = "series '" + series + "' has " + which + " = " + value;
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(what + ": leave out what was not measured");
    }
    if (axis.logarithmic() && value <= 0) {
      throw new IllegalArgumentException(
          what + " on a logarithmic axis: only values above 0 have a place there");
    }
  }

  @Override
  public String svg() {
    List<String> names = series.stream().map(Series::name).toList();
    Scale measure = yScale(0, 1);
    List<String> numbers = measure.ticks().stream().map(measure::label).toList();
    Plot plot = new Plot(title, names, true, 40 + Plot.widest(numbers, Plot.FONT), Plot.HEIGHT, 52);
    Scale across = xScale(plot.left(), plot.right() - 6);
    Scale up = yScale(plot.bottom(), plot.top());
    plot.paintX(across, x.label());
    plot.paintY(up, y.label());
    plot.paintEdges();
    for (int i = 0; i < series.size(); i++) {
      paint(plot.svg(), i, across, up);
    }
    return plot.svg().finish(inWords());
  }

  private Scale xScale(double from, double to) {
    double least = least(Point::x);
    double greatest = greatest(Point::x);
    return new Scale(
        joined ? least : first(least, greatest, x), greatest, x.logarithmic(), from, to, 8);
  }

  private Scale yScale(double from, double to) {
    double least = least(Point::y);
    double greatest = greatest(Point::y);
    return new Scale(first(least, greatest, y), greatest, y.logarithmic(), from, to, 6);
  }

  /** A linear axis begins at zero, unless all values are far from it. */
  private static double first(double least, double greatest, Axis axis) {
    return !axis.logarithmic() && least > 0 && least < 0.7 * greatest ? 0 : least;
  }

  private void paint(Svg svg, int index, Scale across, Scale up) {
    List<Point> points = series.get(index).points();
    String colour = Palette.series(index);
    double[] line = new double[points.size() * 2];
    for (int i = 0; i < points.size(); i++) {
      line[2 * i] = across.pixel(points.get(i).x());
      line[2 * i + 1] = up.pixel(points.get(i).y());
    }
    if (joined && points.size() > 1) {
      svg.path(
          Svg.through(line),
          "fill",
          "none",
          "stroke",
          colour,
          "stroke-width",
          2,
          "stroke-linejoin",
          "round");
    }
    int every = joined && points.size() > MANY_POINTS ? points.size() / SPARSE_DOTS : 1;
    double[] dots = IntStream.range(0, line.length)
        .filter(i -> (i / 2 + index) % every == 0) // lines that coincide take turns
        .mapToDouble(i -> line[i])
        .toArray();
    Plot.paintDots(svg, index, joined ? 3.2 : 4, dots);
  }

  private double least(ToDoubleFunction<Point> value) {
    return series.stream()
        .flatMap(s -> s.points().stream())
        .mapToDouble(value)
        .min()
        .orElse(0);
  }

  private double greatest(ToDoubleFunction<Point> value) {
    return series.stream()
        .flatMap(s -> s.points().stream())
        .mapToDouble(value)
        .max()
        .orElse(0);
  }

  @Override
  public String inWords() {
    return introduction() + "\n" + table().text();
  }

  @Override
  public String html() {
    return Figure.html(title, svg(), introduction(), table().html());
  }

  /** The numbers as a table, with a row for each x and a column for each series. */
  @Override
  public String text() {
    return (title.isEmpty() ? "" : title + "\n") + table().capped(200);
  }

  /** Nobody listens to a long table, so a summary of each series comes before it. */
  private String introduction() {
    int points = series.stream().mapToInt(one -> one.points().size()).sum();
    return points <= MAX_POINTS_WITHOUT_SUMMARY
        ? kind()
        : series.stream().map(LineChart::summary).collect(Collectors.joining("", kind(), ""));
  }

  private static String summary(Series one) {
    List<Point> points = one.points();
    Comparator<Point> byX = Comparator.comparingDouble(Point::x);
    Comparator<Point> byY = Comparator.comparingDouble(Point::y);
    return " The series '%s' begins with %s and ends with %s. Its lowest value is %s, and its highest %s."
        .formatted(
            Text.oneLine(one.name()),
            said(Collections.min(points, byX)),
            said(points.stream().sorted(byX).toList().get(points.size() - 1)),
            said(Collections.min(points, byY)),
            said(Collections.max(points, byY)));
  }

  private static String said(Point point) {
    return Text.number(point.y()) + " at " + Text.number(point.x());
  }

  private String kind() {
    return (joined ? "A line chart: " : "A scatter chart: ") + y.label() + " against " + x.label()
        + ".";
  }

  private Table table() {
    List<String> header = new ArrayList<>(List.of(x.label()));
    series.forEach(s -> header.add(series.size() == 1 ? y.label() : s.name()));
    TreeMap<Double, List<String>> rows = new TreeMap<>();
    for (int column = 1; column < header.size(); column++) {
      for (Point point : series.get(column - 1).points()) {
        List<String> row = rows.computeIfAbsent(
            point.x(), at -> new ArrayList<>(Collections.nCopies(header.size(), "")));
        row.set(0, Text.number(point.x()));
        row.set(column, (row.get(column) + " " + Text.number(point.y())).strip());
      }
    }
    return new Table(header, List.copyOf(rows.values()));
  }

  @Override
  public String toString() {
    return text();
  }
}
