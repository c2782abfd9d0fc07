package dev.understudy.display.internal.chart;

import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;

/** A rectangle of a chart's n-th series. Its pattern identifies the series without colour. */
public record Patch(int series, double left, double top, double width, double height) {
  private static final double STEP = 6;

  /** The strokes of each series; after the last one they repeat, as the colours do. */
  private static final String[] PATTERNS = {"", "/", "|", "\\", "-", "/\\", "|-", "/|"};

  public void paint(Svg svg) {
    svg.rect(left, top, width, height, "fill", Palette.series(series));
    StringBuilder strokes = new StringBuilder();
    for (char stroke : PATTERNS[series % PATTERNS.length].toCharArray()) {
      double length = stroke == '-' ? height : stroke == '|' ? width : width + height;
      for (double at = STEP / 2; at < length; at += STEP) {
        strokes.append(stroke(stroke, at));
      }
    }
    if (!strokes.isEmpty()) {
      svg.path(strokes.toString(), "stroke", Palette.on(series));
    }
    svg.rect(left, top, width, height, "fill", "none", "stroke", Palette.INK);
  }

  /** Writes a text in the middle if it fits, on white, so that no pattern crosses it. */
  public void label(Svg svg, String text) {
    double length = Text.width(text, Plot.FONT) + 2;
    double x = left + width / 2;
    double y = top + height / 2;
    if (length + 8 <= width) {
      svg.rect(x - length / 2, y - 7.5, length, 15, "rx", 2, "fill", "#ffffff");
      svg.text(x, y + 5, text, "font-size", Plot.FONT, "text-anchor", "middle");
    }
  }

  /** A diagonal is cut at the edges here, because an SVG pattern or clip path would need an id. */
  private String stroke(char stroke, double at) {
    double from = Math.max(0, at - height);
    double to = Math.min(width, at);
    double bottom = top + height;
    return switch (stroke) {
      case '-' -> Svg.through(left, top + at, left + width, top + at);
      case '|' -> Svg.through(left + at, top, left + at, bottom);
      case '/' -> Svg.through(left + from, top + at - from, left + to, top + at - to);
      default -> Svg.through(left + from, bottom - at + from, left + to, bottom - at + to);
    };
  }
}
