package dev.understudy.display;

import dev.understudy.display.internal.chart.Patch;
import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.chart.Scale;
import dev.understudy.display.internal.markup.Figure;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A chart with horizontal bars, which leave room for long names. Each bar shows its number.
 *
 * @param title above the chart; may be empty
 * @param valueLabel the quantity and its unit
 * @param partNames the names of the stacked parts of every bar; one or none for plain bars
 * @param bars from top to bottom
 */
public record BarChart(String title, String valueLabel, List<String> partNames, List<Bar> bars)
    implements Chart {
  private static final double ROW = 28;
  private static final double NAMES = 250;

  /** Refuses a chart without bars, a bar with a wrong number of parts, and negative values. */
  public BarChart {
    partNames = List.copyOf(partNames);
    bars = List.copyOf(bars);
    if (bars.isEmpty()) {
      throw new IllegalArgumentException("chart '" + title + "' has no bars: give at least one");
    }
    int parts = Math.max(1, partNames.size());
    for (Bar bar : bars) {
      if (bar.parts().size() != parts) {
        throw new IllegalArgumentException(
            "bar '" + bar.name() + "' has " + bar.parts().size() + " parts, the chart names "
                + parts + ": give one value for each part");
      }
      for (double value : bar.parts()) {
        if (!Double.isFinite(value) || value < 0) {
          throw new IllegalArgumentException("bar '" + bar.name() + "' has the value " + value
              + ": a bar needs a number of 0 or more");
        }
      }
    }
  }

  /** A histogram with about {@code bins} ranges of a round width. */
  public static BarChart histogram(String title, String label, int bins, double... samples) {
    if (samples.length == 0 || bins < 1 || !Arrays.stream(samples).allMatch(Double::isFinite)) {
      throw new IllegalArgumentException("histogram '" + title + "' of " + samples.length
          + " samples in " + bins + " bins: give finite samples and at least one bin");
    }
    double least = Arrays.stream(samples).min().orElseThrow();
    double greatest = Arrays.stream(samples).max().orElseThrow();
    Scale scale = new Scale(least, greatest, false, 0, 1, bins);
    List<Double> edges = scale.ticks();
    List<Bar> bars = new ArrayList<>();
    for (int i = 0; i + 1 < edges.size(); i++) {
      double from = edges.get(i);
      double to = edges.get(i + 1);
      boolean last = i + 2 == edges.size();
      long count =
          Arrays.stream(samples).filter(s -> s >= from && (s < to || last)).count();
      bars.add(Bar.of(scale.label(from) + " – " + scale.label(to), count));
    }
    return new BarChart(title, "samples by " + label, List.of(), bars);
  }

  @Override
  public String svg() {
    double head = (title.isEmpty() ? 16 : 46) + Plot.legendHeight(partNames) + 6;
    double height = head + bars.size() * ROW + 62;
    List<String> names =
        bars.stream().map(b -> Text.cut(b.name(), Plot.FONT, NAMES)).toList();
    Plot plot = new Plot(title, partNames, false, 28 + Plot.widest(names, Plot.FONT), height, 52);
    double greatest = bars.stream().mapToDouble(Bar::total).max().orElse(0);
    double room =
        Plot.widest(bars.stream().map(b -> Text.number(b.total())).toList(), Plot.FONT) + 8;
    Scale scale =
        new Scale(0, greatest > 0 ? greatest : 1, false, plot.left(), plot.right() - room, 5);
    plot.paintX(scale, valueLabel);
    for (int i = 0; i < bars.size(); i++) {
      paint(plot, bars.get(i), scale, plot.top() + i * ROW + ROW / 2);
    }
    plot.svg().line(plot.left(), plot.top(), plot.left(), plot.bottom(), "stroke", Palette.PALE);
    return plot.svg().finish(inWords());
  }

  private static void paint(Plot plot, Bar bar, Scale scale, double y) {
    Svg svg = plot.svg();
    String name = Text.cut(bar.name(), Plot.FONT, NAMES);
    svg.text(plot.left() - 8, y + 5, name, "font-size", Plot.FONT, "text-anchor", "end");
    double sum = 0;
    for (int i = 0; i < bar.parts().size(); i++) {
      double from = scale.pixel(sum);
      sum += bar.parts().get(i);
      Patch patch = new Patch(i, from, y - 10, scale.pixel(sum) - from, 20);
      patch.paint(svg);
      if (bar.parts().size() > 1) {
        patch.label(svg, Text.number(bar.parts().get(i)));
      }
    }
    svg.text(
        scale.pixel(sum) + 6,
        y + 5,
        Text.number(sum),
        "font-size",
        Plot.FONT,
        "font-weight",
        "bold",
        "stroke",
        "#ffffff",
        "stroke-width",
        3,
        "paint-order",
        "stroke");
  }

  @Override
  public String inWords() {
    return kind() + "\n" + table(partNames.size() > 1).text();
  }

  @Override
  public String html() {
    return Figure.html(title, svg(), kind(), table(partNames.size() > 1).html());
  }

  /** The numbers as a table, with a row for each bar. */
  @Override
  public String text() {
    return (title.isEmpty() ? "" : title + "\n") + table(false).capped(200);
  }

  private String kind() {
    return (partNames.size() > 1 ? "A chart of stacked bars: " : "A bar chart: ") + valueLabel
        + ".";
  }

  private Table table(boolean hasTotals) {
    List<String> header = new ArrayList<>(List.of(""));
    header.addAll(partNames.isEmpty() ? List.of(valueLabel) : partNames);
    header.addAll(hasTotals ? List.of("total") : List.of());
    List<List<String>> rows = new ArrayList<>();
    for (Bar bar : bars) {
      List<String> row = new ArrayList<>(List.of(bar.name()));
      bar.parts().forEach(value -> row.add(Text.number(value)));
      row.addAll(hasTotals ? List.of(Text.number(bar.total())) : List.of());
      rows.add(row);
    }
    return new Table(header, rows);
  }

  @Override
  public String toString() {
    return text();
  }
}
