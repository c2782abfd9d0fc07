package dev.understudy.display;

import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table drawn as lanes with boxes, in black and white: logs, backups, or steps in time. The first
 * column names the lanes. An empty cell has no box, and a text in parentheses has a dashed one.
 */
public final class GridPicture implements Picture {
  private static final double FONT = 12;
  private static final double HALF_BOX = 10;

  private record Arrow(int fromRow, int fromColumn, int toRow, int toColumn) {}

  private final Table table;
  private final List<Arrow> arrows;
  private final double left;
  private final double step;

  /** Creates a picture without arrows. */
  public GridPicture(Table table) {
    this(table, List.of());
  }

  private GridPicture(Table table, List<Arrow> arrows) {
    this.table = table;
    this.arrows = arrows;
    List<List<String>> all =
        Stream.concat(Stream.of(table.header()), table.rows().stream()).toList();
    left = Plot.widest(all.stream().map(row -> row.get(0)).toList(), FONT) + 16;
    step = Math.max(
            24, Plot.widest(all.stream().flatMap(row -> row.stream().skip(1)).toList(), FONT))
        + 14;
  }

  /** A copy with an arrow between cells of two rows. Rows and columns of cells count from 0. */
  public GridPicture arrow(int fromRow, int fromColumn, int toRow, int toColumn) {
    Arrow added = new Arrow(fromRow, fromColumn, toRow, toColumn);
    return new GridPicture(
        table, Stream.concat(arrows.stream(), Stream.of(added)).toList());
  }

  @Override
  public String title() {
    return "";
  }

  @Override
  public String svg() {
    int columns = table.header().size() - 1;
    Svg svg = new Svg(left + columns * step + 2, y(table.rows().size() - 1) + 14, "Lanes");
    svg.group("font-size", FONT).text(2, 14, table.header().get(0), "font-style", "italic");
    if (!arrows.isEmpty()) {
      paintColumns(svg, columns);
    }
    for (int row = 0; row < table.rows().size(); row++) {
      svg.text(2, y(row) + 4, table.rows().get(row).get(0));
      svg.line(left, y(row), left + columns * step, y(row), "stroke", Palette.MUTED);
    }
    arrows.forEach(arrow -> paintGaps(svg, arrow));
    svg.group("text-anchor", "middle");
    for (int column = 0; column < columns; column++) {
      svg.text(x(column), 14, table.header().get(column + 1), "font-style", "italic");
      for (int row = 0; row < table.rows().size(); row++) {
        paintBox(svg, cell(row, column), x(column), y(row));
      }
    }
    arrows.forEach(arrow -> paintArrow(svg, arrow));
    return svg.endGroup().endGroup().finish(inWords());
  }

  /** Lanes with arrows are far apart, so a dotted line leads from each heading down to its cells. */
  private void paintColumns(Svg svg, int columns) {
    svg.group("stroke", Palette.MUTED, "stroke-dasharray", "1 3");
    for (int column = 0; column < columns; column++) {
      svg.line(x(column), 18, x(column), y(table.rows().size() - 1));
    }
    svg.endGroup();
  }

  private void paintBox(Svg svg, String text, double x, double y) {
    if (!text.isEmpty()) {
      svg.group("stroke", Palette.INK, "stroke-dasharray", text.startsWith("(") ? "3 3" : "none");
      svg.rect(x - step / 2 + 3, y - HALF_BOX, step - 6, 2 * HALF_BOX, "fill", "#ffffff");
      svg.endGroup().text(x, y + 4, text);
    }
  }

  /** Breaks each lane that the arrow crosses, or the arrow would seem to begin there. */
  private void paintGaps(Svg svg, Arrow arrow) {
    int first = Math.min(arrow.fromRow(), arrow.toRow());
    for (int row = first + 1; row < Math.max(arrow.fromRow(), arrow.toRow()); row++) {
      double share = (double) (row - arrow.fromRow()) / (arrow.toRow() - arrow.fromRow());
      double x = x(arrow.fromColumn()) + share * (x(arrow.toColumn()) - x(arrow.fromColumn()));
      svg.rect(x - HALF_BOX, y(row) - 2, 2 * HALF_BOX, 4, "fill", "#ffffff");
    }
  }

  private void paintArrow(Svg svg, Arrow arrow) {
    double down = Math.signum((double) arrow.toRow() - arrow.fromRow()) * HALF_BOX;
    double x = x(arrow.fromColumn());
    double y =
        y(arrow.fromRow()) + (cell(arrow.fromRow(), arrow.fromColumn()).isEmpty() ? 0 : down);
    double tipX = x(arrow.toColumn());
    double tipY = y(arrow.toRow()) - (cell(arrow.toRow(), arrow.toColumn()).isEmpty() ? 0 : down);
    double length = StrictMath.hypot(tipX - x, tipY - y);
    double dx = (tipX - x) / length * 4;
    double dy = (tipY - y) / length * 4;
    double baseX = tipX - 2.5 * dx;
    double baseY = tipY - 2.5 * dy;
    svg.circle(x, y, 3).line(x, y, baseX, baseY, "stroke", Palette.INK, "stroke-width", 1.5);
    svg.path(Svg.through(tipX, tipY, baseX - dy, baseY + dx, baseX + dy, baseY - dx) + " Z");
  }

  private double x(int column) {
    return left + (column + 0.5) * step;
  }

  private double y(int row) {
    return 32 + row * (arrows.isEmpty() ? 24.0 : 50.0);
  }

  private String cell(int row, int column) {
    return table.rows().get(row).get(column + 1);
  }

  private String place(int row, int column) {
    String heading = (table.header().get(0) + " " + table.header().get(column + 1)).strip();
    return table.rows().get(row).get(0) + (heading.isEmpty() ? "" : ", " + heading);
  }

  @Override
  public String inWords() {
    String lanes = table.rows().stream().map(row -> row.get(0)).collect(Collectors.joining(", "));
    return ("Boxes on lanes for " + lanes + ".\n" + text()).strip();
  }

  /** A line for each box, lane by lane, and for each arrow. */
  @Override
  public String text() {
    List<String> lines = new ArrayList<>();
    for (int row = 0; row < table.rows().size(); row++) {
      for (int column = 0; column < table.header().size() - 1; column++) {
        if (!cell(row, column).isEmpty()) {
          lines.add(place(row, column) + ": " + cell(row, column));
        }
      }
    }
    arrows.forEach(arrow -> lines.add("arrow from " + place(arrow.fromRow(), arrow.fromColumn())
        + " to " + place(arrow.toRow(), arrow.toColumn())));
    return String.join("\n", lines);
  }

  @Override
  public String toString() {
    return text();
  }
}
