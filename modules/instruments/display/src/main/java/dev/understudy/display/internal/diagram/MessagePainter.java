package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.diagram.Labels.Spot;
import dev.understudy.display.internal.diagram.Labels.Wish;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Scene.Crashed;
import dev.understudy.display.internal.scene.Scene.Fate;
import dev.understudy.display.internal.scene.Scene.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Draws messages as arrows from their send to their arrival or loss. */
public final class MessagePainter {
  private static final double HEAD = 8;
  private static final double LANE_HALF = 4;
  private static final double ABOVE = 4; // from an arrow to the baseline of its label
  private static final double BELOW = -13;

  private final Stage stage;
  private final Set<Message> ticking;
  private final Message highlighted; // null if none is
  private final Map<String, List<Message>> bundles = new HashMap<>(); // leave together on a route
  private final Set<String> explained = new HashSet<>(); // once for a broadcast, or a dead node

  MessagePainter(Stage stage, Set<Message> ticking, Message highlighted) {
    this.highlighted = highlighted;
    this.stage = stage;
    this.ticking = ticking;
  }

  /** Draws all arrows, and requests their labels. */
  void paint() {
    stage
        .scene()
        .messages()
        .forEach(
            m -> bundles.computeIfAbsent(route(m), route -> new ArrayList<>()).add(m));
    for (Message message : stage.scene().messages()) {
      if (isToItself(message)) {
        paintToItself(message);
      } else {
        paintArrow(message);
      }
    }
  }

  private String route(Message m) {
    return m.sent() + " " + stage.layout().index(m.from()) + " "
        + stage.layout().index(m.to());
  }

  private boolean isToItself(Message m) {
    return stage.x(m.from()) == stage.x(m.to());
  }

  /** The x and y of an arrow's tail, and those of its tip. */
  private double[] ends(Message m) {
    double way = stage.x(m.to()) - stage.x(m.from());
    double side = Math.signum(way);
    double x1 = stage.x(m.from()) + side * LANE_HALF;
    double y1 = stage.y(m.sent());
    double share = share(m);
    double x2 = stage.x(m.from()) + way * share - (share == 1 ? side * LANE_HALF : 0);
    double y2 = Math.max(stage.y(m.end()), m.end() == m.sent() && share < 1 ? y1 + drop(m) : y1);
    if (m.fate() == Fate.IN_FLIGHT) {
      y2 = Math.min(stage.time().bottom() - 6, y1 + 22);
    }
    return new double[] {x1, y1, x2, y2};
  }

  private void paintArrow(Message m) {
    double[] ends = ends(m);
    double x1 = ends[0];
    double y1 = ends[1];
    double x2 = ends[2];
    double y2 = ends[3];
    stage.labels().line(x1, y1, x2, y2);
    String colour = colour(m);
    double length = StrictMath.hypot(x2 - x1, y2 - y1);
    double dx = (x2 - x1) / length;
    double dy = (y2 - y1) / length;
    boolean arrives = share(m) == 1;
    double shaft = arrives ? HEAD - 1 : 0;
    List<Object> look = new ArrayList<>(List.of(
        "stroke",
        colour,
        "stroke-width",
        m.equals(highlighted) ? 2.6 : ticking.contains(m) ? 0.8 : 1.3));
    if (m.fate() != Fate.DELIVERED) {
      look.addAll(List.of("stroke-dasharray", m.fate() == Fate.IN_FLIGHT ? "2 3" : "5 3"));
    }
    stage.svg().line(x1, y1, x2 - dx * shaft, y2 - dy * shaft, look.toArray());
    if (arrives) {
      paintHead(stage.svg(), x2, y2, dx, dy, colour);
    } else if (m.fate() == Fate.DROPPED) {
      paintCross(stage.svg(), x2, y2);
      stage.labels().block(Area.upright(x2 - 5, y2 - 5, 10, 10));
      boolean isAtReceiver = m.crashed() == Crashed.RECEIVER;
      if (explained.add((isAtReceiver ? m.to() : m.sent() + m.from()) + m.reason())
          || m.equals(highlighted)) {
        askForReason(m, x2, y2);
      }
    } else {
      stage.svg().circle(x2, y2, 3, "fill", "#ffffff", "stroke", colour, "stroke-width", 1.2);
    }
    askForLabel(m, ends);
  }

  /** Comes before all calls and arrows, so that it covers none of them. */
  void paintHighlight() {
    if (highlighted != null && stage.scene().messages().contains(highlighted)) {
      stage
          .svg()
          .path(
              isToItself(highlighted) ? loop(highlighted) : Svg.through(ends(highlighted)),
              "fill",
              "none",
              "stroke",
              Palette.YELLOW,
              "stroke-width",
              12,
              "stroke-opacity",
              0.8);
    }
  }

  /** The drawn part of the message's way. It ends just before the lane that it was meant for. */
  private double share(Message m) {
    double missing = switch (m.fate()) {
      case DELIVERED, AGAIN -> 0;
      case IN_FLIGHT -> 0.5;
      case DROPPED ->
        m.crashed() == Crashed.UNKNOWN || m.crashed() == Crashed.RECEIVER ? 0.1 : 0.38;
    };
    return 1 - missing / Math.abs(stage.layout().index(m.to()) - stage.layout().index(m.from()));
  }

  /** The slant of a message that is lost at once. It stays above those that left with it and arrive. */
  private double drop(Message lost) {
    boolean hasCompany = stage.scene().messages().stream()
        .anyMatch(
            m -> m.sent() == lost.sent() && m.from().equals(lost.from()) && m.end() > m.sent());
    return hasCompany ? 2 : 12;
  }

  private String colour(Message m) {
    if (m.fate() == Fate.DROPPED) {
      return Palette.VERMILLION;
    }
    return ticking.contains(m) ? Palette.PALE : "#455a64";
  }

  static void paintHead(Svg svg, double x, double y, double dx, double dy, String colour) {
    double bx = x - dx * HEAD;
    double by = y - dy * HEAD;
    String path =
        Svg.through(x, y, bx - dy * 3.2, by + dx * 3.2, bx + dy * 3.2, by - dx * 3.2) + " Z";
    svg.path(path, "fill", colour);
  }

  public static void paintCross(Svg svg, double x, double y) {
    String path =
        Svg.through(x - 4, y - 4, x + 4, y + 4) + " " + Svg.through(x + 4, y - 4, x - 4, y + 4);
    svg.path(path, "stroke", Palette.VERMILLION, "stroke-width", 2.2, "stroke-linecap", "round");
  }

  private double endOfLoop(Message m) {
    return Math.max(stage.y(m.end()), stage.y(m.sent()) + 10);
  }

  private String loop(Message m) {
    double x = stage.x(m.from()) + LANE_HALF;
    double y1 = stage.y(m.sent());
    double y2 = endOfLoop(m);
    String bend = " C" + Text.coordinate(x + 22) + " " + Text.coordinate(y1) + " ";
    bend += Text.coordinate(x + 22) + " " + Text.coordinate(y2) + " ";
    bend += Text.coordinate(x + HEAD - 1) + " " + Text.coordinate(y2);
    return Svg.through(x, y1) + bend;
  }

  private void paintToItself(Message m) {
    double x = stage.x(m.from()) + LANE_HALF;
    double y1 = stage.y(m.sent());
    double y2 = endOfLoop(m);
    stage.svg().path(loop(m), "fill", "none", "stroke", colour(m), "stroke-width", 1.2);
    paintHead(stage.svg(), x, y2, -1, 0, colour(m));
    List<Message> told = told(m, false);
    if (m.equals(told.get(0))) {
      askForLabel(
          m,
          variants(told),
          List.of(Spot.right(x + 20, (y1 + y2) / 2 + 3), Spot.right(x + 8, y1 - 5)));
    }
  }

  /** The messages that share their label with this one, in order. */
  private List<Message> told(Message m, boolean isApart) {
    return isApart || m.equals(highlighted)
        ? List.of(m)
        : bundles.get(route(m)).stream()
            .filter(other -> !other.equals(highlighted))
            .toList();
  }

  private void askForReason(Message m, double x, double y) {
    List<Spot> spots = List.of(
        new Spot(x, y + 17, "middle", 0),
        Spot.left(x + 5, y + 17),
        Spot.right(x + 8, y + 5),
        Spot.left(x - 8, y + 5),
        Spot.right(x + 7, y + 15));
    stage.labels().wish(new Wish(6, List.of(m.reason()), Palette.RUST, false, 1.5, spots));
  }

  /**
   * Requests a label along the arrow and between two lanes, preferably where nothing else is likely
   * to be. If it is too long, its fields go into a second line.
   */
  private void askForLabel(Message m, double[] line) {
    double angle = StrictMath.atan2(line[3] - line[1], line[2] - line[0]);
    if (line[2] < line[0]) {
      angle -= StrictMath.PI;
      angle = angle < -StrictMath.PI ? angle + 2 * StrictMath.PI : angle;
    }
    List<Message> bundle = bundles.get(route(m));
    boolean isApart = bundle.size() == 2 && bundle.get(0).end() != bundle.get(1).end();
    List<Message> told = told(m, isApart);
    if (!m.equals(told.get(0))) {
      return;
    }
    double[] sides = bundle.size() == 1 || told.size() == bundle.size()
        ? new double[] {ABOVE, BELOW}
        : new double[] {told.contains(bundle.get(0)) ? ABOVE : BELOW};
    List<Spot> spots = new ArrayList<>();
    for (double share : shares(m, line)) {
      double x = line[0] + share * (line[2] - line[0]);
      double y = line[1] + share * (line[3] - line[1]);
      for (double off : sides) {
        spots.add(new Spot(
            x + off * StrictMath.sin(angle),
            y - off * StrictMath.cos(angle),
            "middle",
            angle,
            0,
            off == ABOVE));
      }
    }
    double gap = stage.layout().spacing() / StrictMath.cos(angle);
    double room = Math.max(gap, isNeeded(m) ? Math.abs(line[2] - line[0]) : 0) - 10;
    List<String> all = variants(told);
    List<String> variants = all.stream()
        .map(v -> Labels.width(v) <= room || bundle.size() > 1 ? v : v.replaceFirst("\\(", "\n("))
        .filter(v -> Labels.width(v) <= room)
        .toList();
    String shortest = all.get(all.size() - 1);
    String last = Labels.cut(shortest, isNeeded(m) ? stage.layout().width() / 2 : room);
    askForLabel(m, variants.isEmpty() ? List.of(last) : variants, spots);
  }

  private void askForLabel(Message m, List<String> variants, List<Spot> spots) {
    if (m.equals(highlighted)) {
      stage.headline(Labels.NEEDED - 1, variants, Palette.INK, spots);
      return;
    }
    boolean ticks = ticking.contains(m);
    String colour = m.fate() == Fate.DROPPED ? Palette.RUST : ticks ? Palette.MUTED : "#37474f";
    int rank = isNeeded(m) ? Labels.NEEDED : ticks ? 9 : 5;
    stage.labels().wish(new Wish(rank, variants, colour, false, isNeeded(m) ? 3 : 0.5, spots));
  }

  private boolean isNeeded(Message m) {
    return m.equals(highlighted)
        || stage.words().isNamed(m)
        || bundles.get(route(m)).size() > 1;
  }

  /** One label for arrows that lie on top of each other: "2 × Write, Sync". */
  private List<String> variants(List<Message> together) {
    if (together.size() == 1) {
      return stage.words().of(together.get(0));
    }
    List<String> variants = new ArrayList<>();
    for (boolean isLong : List.of(true, false)) {
      Map<String, Integer> counts = new LinkedHashMap<>();
      together.stream()
          .map(stage.words()::of)
          .forEach(own -> counts.merge(own.get(isLong ? 0 : own.size() - 1), 1, Integer::sum));
      List<String> parts = new ArrayList<>();
      counts.forEach((label, n) -> parts.add(n == 1 ? label : n + " × " + label));
      variants.add(String.join(", ", parts));
    }
    return variants;
  }

  /** The centres of an arrow's pieces between lanes, the middle ones first. */
  private double[] shares(Message m, double[] line) {
    int steps = Math.abs(stage.layout().index(m.to()) - stage.layout().index(m.from()));
    double seen = Math.abs(line[2] - line[0]) / stage.layout().spacing();
    if (seen <= 1.05) {
      return stage.scene().messages().stream().anyMatch(m::crosses)
          ? new double[] {0.26, 0.74, 0.5, 0.38, 0.62} // away from the crossing
          : new double[] {0.5, 0.38, 0.62, 0.26, 0.74};
    }
    return IntStream.range(0, steps)
        .mapToObj(i -> (i + Math.min(1, seen - i) / 2) / seen)
        .filter(share -> share < 0.95)
        .sorted(Comparator.comparingDouble(share -> Math.abs(share - 0.5)))
        .mapToDouble(Double::doubleValue)
        .toArray();
  }
}
