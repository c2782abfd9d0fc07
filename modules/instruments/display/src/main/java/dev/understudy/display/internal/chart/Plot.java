package dev.understudy.display.internal.chart;

import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.List;

/** The common frame of all charts: heading, legend, plotting area, grid and axis labels. */
public final class Plot {
  static final double WIDTH = 720;
  public static final double HEIGHT = 360;
  public static final double FONT = 14;
  private static final double RIGHT = WIDTH - 24;

  private final Svg svg;
  private final double left;
  private final double top;
  private final double bottom;

  /**
   * Begins a chart.
   *
   * @param legend the names of the series; an empty one gets no entry
   * @param dots whether the legend shows points instead of patches
   * @param labels the room for numbers or names left of the plotting area
   * @param height the height of the whole picture
   */
  public Plot(
      String title, List<String> legend, boolean dots, double labels, double height, double foot) {
    this.svg = new Svg(WIDTH, height, title.isEmpty() ? "Chart" : title);
    this.left = labels;
    double y = 16;
    if (!title.isEmpty()) {
      svg.text(16, 26, Text.cut(title, 15, WIDTH - 32), "font-size", 15, "font-weight", "bold");
      y = 46;
    }
    this.top = legend.size() > 1 ? paintLegend(legend, dots, y) + 18 : y + 6;
    this.bottom = height - foot;
  }

  /** The height that a legend adds to a bar chart, whose height depends on its content. */
  public static double legendHeight(List<String> names) {
    double x = 16;
    int rows = names.size() > 1 ? 1 : 0;
    for (String name : names) {
      double width = entryWidth(name);
      if (x > 16 && x + width > RIGHT) {
        x = 16;
        rows++;
      }
      x += width;
    }
    return rows * 18;
  }

  private static double entryWidth(String name) {
    return name.isEmpty() ? 0 : Text.width(Text.cut(name, FONT, 300), FONT) + 30;
  }

  private double paintLegend(List<String> names, boolean dots, double y) {
    double x = 16;
    double row = y + 4;
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).isEmpty()) {
        continue;
      }
      double width = entryWidth(names.get(i));
      if (x > 16 && x + width > RIGHT) {
        x = 16;
        row += 18;
      }
      if (dots) {
        paintDots(svg, i, 5, x + 7, row);
      } else {
        new Patch(i, x, row - 7, 16, 14).paint(svg);
      }
      svg.text(x + 20, row + 5, Text.cut(names.get(i), FONT, 300), "font-size", FONT);
      x += width;
    }
    return row;
  }

  public Svg svg() {
    return svg;
  }

  public double left() {
    return left;
  }

  public double right() {
    return RIGHT;
  }

  public double top() {
    return top;
  }

  public double bottom() {
    return bottom;
  }

  /** Draws the grid lines and numbers of the horizontal axis, with the label below them. */
  public void paintX(Scale scale, String label) {
    svg.group("stroke", "#e4e9ec");
    scale.ticks().forEach(t -> svg.line(scale.pixel(t), top, scale.pixel(t), bottom));
    svg.endGroup();
    svg.group("fill", Palette.MUTED, "text-anchor", "middle", "font-size", FONT);
    scale.ticks().forEach(t -> svg.text(scale.pixel(t), bottom + 18, scale.label(t)));
    svg.endGroup();
    paintXLabel(label, bottom + 40);
  }

  void paintXLabel(String label, double y) {
    String cut = Text.cut(label, FONT, RIGHT - left);
    svg.text((left + RIGHT) / 2, y, cut, "font-size", FONT, "text-anchor", "middle");
  }

  /** Draws the grid lines and numbers of the vertical axis, with a vertical label next to them. */
  public void paintY(Scale scale, String label) {
    svg.group("stroke", "#e4e9ec");
    scale.ticks().forEach(t -> svg.line(left, scale.pixel(t), RIGHT, scale.pixel(t)));
    svg.endGroup();
    svg.group("fill", Palette.MUTED, "text-anchor", "end", "font-size", FONT);
    scale.ticks().forEach(t -> svg.text(left - 8, scale.pixel(t) + 5, scale.label(t)));
    svg.endGroup();
    double middle = (top + bottom) / 2;
    String turn = "rotate(-90 18 " + Text.coordinate(middle) + ")";
    String cut = Text.cut(label, FONT, bottom - top + 90);
    svg.text(18, middle, cut, "font-size", FONT, "text-anchor", "middle", "transform", turn);
  }

  /** Draws the two axes. */
  public void paintEdges() {
    String path = Svg.through(left, top, left, bottom, RIGHT, bottom);
    svg.path(path, "fill", "none", "stroke", Palette.PALE);
  }

  /**
   * Draws points of the n-th series, given as x, y, x, y, … Each series also has its own shape, full
   * or hollow, for readers who see no colours.
   */
  public static void paintDots(Svg svg, int series, double half, double... points) {
    boolean isFull = series % 8 < 4;
    String colour = Palette.series(series);
    svg.group("fill", isFull ? colour : "#ffffff", "stroke", isFull ? Palette.INK : colour);
    svg.group("stroke-width", isFull ? 0.6 : 2);
    for (int i = 0; i < points.length; i += 2) {
      paintDot(svg, series, points[i], points[i + 1], half);
    }
    svg.endGroup().endGroup();
  }

  private static void paintDot(Svg svg, int series, double x, double y, double half) {
    switch (series % 4) {
      case 0 -> svg.circle(x, y, half);
      case 1 -> svg.rect(x - half, y - half, 2 * half, 2 * half);
      case 2 ->
        svg.path(Svg.through(x, y - half * 1.3, x + half * 1.3, y + half, x - half * 1.3, y + half)
            + " Z");
      default ->
        svg.path(
            Svg.through(x, y - half * 1.4, x + half * 1.4, y, x, y + half * 1.4, x - half * 1.4, y)
                + " Z");
    }
  }

  public static double widest(List<String> texts, double size) {
    return texts.stream().mapToDouble(t -> Text.width(t, size)).max().orElse(0);
  }
}
