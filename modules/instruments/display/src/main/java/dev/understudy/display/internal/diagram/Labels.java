package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds room for texts. Painters request texts with possible places and shorter versions. Important
 * texts are placed first, and those of rank {@link #NEEDED} or less move aside until they find room.
 * Any other text without room is omitted, because a missing label is better than two that cannot be
 * read.
 */
public final class Labels {
  static final int NEEDED = 0;
  /** All text of a diagram has this size and font. */
  static final double SIZE = 14;

  static final String FONT = "Arial, Helvetica, Liberation Sans, sans-serif";
  /** The size to give to {@link Text}, which measures in a wider font. */
  static final double MEASURE = 0.86 * SIZE;

  static final double BOLD = 1.08;
  private static final double LINE = SIZE + 3; // an arrow fits between two lines
  private static final double LANE_COST = 3;
  private static final int FARTHEST = 48; // that a needed text moves, in pixels

  /**
   * A position for the begin, end or middle of a text's baseline, and its rotation in radians.
   *
   * @param cost a second choice counts as crossing so many lines
   * @param isOnArrow if so, the arrow may run between two lines of the text
   */
  record Spot(double x, double y, String anchor, double angle, double cost, boolean isOnArrow) {
    Spot(double x, double y, String anchor, double angle) {
      this(x, y, anchor, angle, 0, false);
    }

    static Spot right(double x, double y) {
      return new Spot(x, y, "start", 0);
    }

    static Spot left(double x, double y) {
      return new Spot(x, y, "end", 0);
    }

    Area area(String text, boolean bold) {
      double width = width(text) * (bold ? BOLD : 1) + 2;
      double height = SIZE - 1 + LINE * (text.lines().count() - 1);
      double along = anchor.equals("start") ? width / 2 : anchor.equals("end") ? -width / 2 : 0;
      double up = height / 2 - 0.75 * SIZE;
      return new Area(
          x + along * StrictMath.cos(angle) - up * StrictMath.sin(angle),
          y + along * StrictMath.sin(angle) + up * StrictMath.cos(angle),
          width,
          height,
          angle);
    }
  }

  /**
   * A requested text.
   *
   * @param rank the lowest is placed first
   * @param tolerance the maximum number of lines that the text may cross
   */
  record Wish(
      int rank,
      List<String> variants,
      String colour,
      boolean bold,
      double tolerance,
      List<Spot> spots) {}

  private record Choice(String text, Spot spot, Area area, double cost) {}

  private final double left;
  private final double width;
  private final double height;
  private final List<Area> taken = new ArrayList<>();
  private final List<Area> lines = new ArrayList<>();
  private final List<Area> lanes = new ArrayList<>();
  private final List<Wish> wishes = new ArrayList<>();

  /**
   * Creates labels for a picture of this size in pixels. No text leaves it or begins left of {@code
   * left}.
   */
  Labels(double left, double width, double height) {
    this.left = left;
    this.width = width;
    this.height = height;
  }

  /** The width of a text's longest line. */
  public static double width(String text) {
    return Plot.widest(text.lines().toList(), MEASURE);
  }

  static String cut(String text, double pixels) {
    return Text.cut(text, MEASURE, pixels);
  }

  /** The text in at most so many lines of this width. */
  static String wrap(String text, double pixels, int lines) {
    return String.join("\n", Text.wrap(Text.oneLine(text), MEASURE, pixels, lines));
  }

  void block(Area area) {
    taken.add(area);
  }

  void line(double x1, double y1, double x2, double y2) {
    lines.add(Area.line(x1, y1, x2, y2));
  }

  void lane(Area area) {
    lanes.add(area);
  }

  void wish(Wish wish) {
    wishes.add(wish);
  }

  /** Places and writes all texts for which there is room. */
  void paint(Svg svg) {
    svg.group(
        "stroke",
        "#ffffff",
        "stroke-width",
        3,
        "stroke-linejoin",
        "round",
        "paint-order",
        "stroke");
    List<Wish> waiting = new ArrayList<>();
    wishes.stream().sorted(Comparator.comparingInt(Wish::rank)).forEach(wish -> {
      boolean isPlaced = place(svg, wish, wish.spots(), wish.tolerance());
      for (int far = 0; !isPlaced && wish.rank() <= NEEDED && far <= FARTHEST; far += 4) {
        isPlaced = place(svg, wish, moved(wish.spots(), far), Double.MAX_VALUE);
      }
      if (!isPlaced) {
        waiting.add(wish);
      }
    });
    waiting.forEach(wish -> place(svg, wish, wish.spots(), wish.tolerance() + 2));
    svg.endGroup();
  }

  private static List<Spot> moved(List<Spot> spots, double far) {
    List<Spot> moved = new ArrayList<>();
    for (Spot s : spots) {
      for (double[] by : new double[][] {{0, -far}, {0, far}, {-3 * far, 0}, {3 * far, 0}}) {
        moved.add(new Spot(s.x() + by[0], s.y() + by[1], s.anchor(), s.angle()));
      }
    }
    return moved;
  }

  /** Writes the longest version that fits, in the place where it crosses the fewest lines. */
  private boolean place(Svg svg, Wish wish, List<Spot> spots, double tolerance) {
    for (String text : wish.variants()) {
      Choice best = null;
      for (Spot spot : spots) {
        Area area = spot.area(text, wish.bold());
        double cost = cost(area) + spot.cost() - (spot.isOnArrow() && text.contains("\n") ? 1 : 0);
        if (cost <= tolerance && (best == null || cost < best.cost())) {
          best = new Choice(text, spot, area, cost);
        }
      }
      if (best != null) {
        taken.add(best.area());
        write(svg, wish, best);
        return true;
      }
    }
    return false;
  }

  private double cost(Area area) {
    double reach = area.width() / 2 * Math.abs(StrictMath.cos(area.angle()));
    boolean outside = area.x() - reach < left || area.x() + reach > width;
    if (outside
        || area.y() < 8
        || area.y() + area.height() / 2 > height
        || taken.stream().anyMatch(area::overlaps)) {
      return Double.POSITIVE_INFINITY;
    }
    return lines.stream().filter(area::overlaps).count()
        + LANE_COST * lanes.stream().filter(area::overlaps).count();
  }

  private static void write(Svg svg, Wish wish, Choice choice) {
    List<Object> attributes = new ArrayList<>(List.of("fill", wish.colour()));
    Spot spot = choice.spot();
    if (wish.bold()) {
      attributes.addAll(List.of("font-weight", "bold"));
    }
    if (!spot.anchor().equals("start")) {
      attributes.addAll(List.of("text-anchor", spot.anchor()));
    }
    if (spot.angle() != 0) {
      String turn = Text.coordinate(StrictMath.toDegrees(spot.angle()));
      String at = Text.coordinate(spot.x()) + " " + Text.coordinate(spot.y());
      attributes.addAll(List.of("transform", "rotate(" + turn + " " + at + ")"));
    }
    double y = spot.y();
    for (String line : choice.text().lines().toList()) {
      svg.text(spot.x(), y, line, attributes.toArray());
      y += LINE;
    }
  }
}
