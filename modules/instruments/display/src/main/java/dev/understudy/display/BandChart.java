package dev.understudy.display;

import dev.understudy.display.internal.chart.Patch;
import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.chart.Scale;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The picture of {@link Display#bands}. */
record BandChart(String title, String stepLabel, List<String> states, List<List<String>> rows)
    implements Picture {
  private static final double ROW = 32;

  /** Steps in a row that have the same state; {@code to} is the first one after them. */
  private record Run(String state, int from, int to) {}

  BandChart {
    states = List.copyOf(states);
    rows = rows.stream().map(List::copyOf).toList();
    if (rows.isEmpty() || rows.stream().anyMatch(row -> row.size() < 2)) {
      throw new IllegalArgumentException(
          "chart '" + title + "' lacks steps: give rows with a name and at least one state");
    }
    for (Run run : rows.stream().flatMap(row -> runs(row).stream()).toList()) {
      if (!states.contains(run.state())) {
        throw new IllegalArgumentException(
            "a row has the state '" + run.state() + "': give one of " + states + ", or \"\"");
      }
    }
  }

  private static List<Run> runs(List<String> row) {
    List<Run> runs = new ArrayList<>();
    for (int from = 1, to = 2; from < row.size(); to++) {
      if (to == row.size() || !row.get(to).equals(row.get(from))) {
        runs.add(new Run(row.get(from), from - 1, to - 1));
        from = to;
      }
    }
    runs.removeIf(run -> run.state().isEmpty());
    return runs;
  }

  @Override
  public String svg() {
    List<String> legend =
        states.stream().map(state -> occurs(state) ? state : "").toList();
    List<String> names =
        rows.stream().map(row -> Text.cut(row.get(0), Plot.FONT, 250)).toList();
    double height =
        (title.isEmpty() ? 16 : 46) + Plot.legendHeight(legend) + rows.size() * ROW + 60;
    Plot plot = new Plot(title, legend, false, 28 + Plot.widest(names, Plot.FONT), height, 52);
    Scale scale = new Scale(0, steps(), false, plot.left(), plot.right(), Math.min(6, steps()));
    plot.paintX(scale, stepLabel);
    Svg svg = plot.svg();
    for (int i = 0; i < rows.size(); i++) {
      double y = plot.top() + (i + 0.5) * ROW;
      svg.text(plot.left() - 8, y + 5, names.get(i), "font-size", Plot.FONT, "text-anchor", "end");
      svg.line(plot.left(), y, plot.right(), y, "stroke", Palette.PALE);
      for (Run run : runs(rows.get(i))) {
        double left = scale.pixel(run.from());
        Patch patch =
            new Patch(states.indexOf(run.state()), left, y - 12, scale.pixel(run.to()) - left, 24);
        patch.paint(svg);
        patch.label(svg, run.state());
      }
    }
    return svg.finish(inWords());
  }

  private boolean occurs(String state) {
    return rows.stream().anyMatch(row -> row.lastIndexOf(state) > 0);
  }

  private int steps() {
    return rows.stream().mapToInt(List::size).max().orElseThrow() - 1;
  }

  @Override
  public String inWords() {
    List<String> lines =
        new ArrayList<>(List.of("Bands from 0 to " + steps() + " " + stepLabel + "."));
    for (List<String> row : rows) {
      String bands = runs(row).stream()
          .map(run -> run.state() + " from " + run.from() + " to " + run.to())
          .collect(Collectors.joining(", "));
      lines.add(row.get(0) + ": " + (bands.isEmpty() ? "no band" : bands));
    }
    return String.join("\n", lines);
  }

  @Override
  public String text() {
    return (title.isEmpty() ? "" : title + "\n") + inWords();
  }

  @Override
  public String toString() {
    return text();
  }
}
