package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.internal.FaultText;
import dev.understudy.cluster.internal.FaultText.Side;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.diagram.Labels.Spot;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Scene.Fault;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Draws faults behind the lanes, for as long as they lasted. */
public final class FaultPainter {
  private final Stage stage;

  FaultPainter(Stage stage) {
    this.stage = stage;
  }

  static String colour(FaultKind kind) {
    return switch (kind) {
      case CRASH, CRASH_LOOP, FAILPOINT, POWER_OFF -> Palette.INK;
      case PAUSE -> Palette.BLUE;
      case PARTITION, BRIDGE, RING, REGION, CUT, FLAPPING -> Palette.VERMILLION;
      case LOSS, DUPLICATION, REORDERING, DELAY -> Palette.VERMILLION;
      case SLOW, OVERLOAD, SKEW, DRIFT, STEP -> Palette.PURPLE;
      case DISK, DISK_FULL, SLOW_DISK, SYNC_FAILURE, BIT_ROT -> Palette.GREEN;
    };
  }

  /**
   * The position of a node's own fault next to its lane, so that several are visible at the same
   * time. Null for a network fault, which covers all lanes that it affects.
   */
  private static double[] place(FaultKind kind) {
    return switch (kind) {
      case CRASH, PAUSE -> new double[] {-13, 13};
      case CRASH_LOOP, FAILPOINT, POWER_OFF -> new double[] {-17, 17};
      case SLOW, OVERLOAD -> new double[] {13, 19};
      case SKEW, DRIFT, STEP -> new double[] {19, 25};
      case DISK, DISK_FULL, SLOW_DISK, SYNC_FAILURE, BIT_ROT -> new double[] {-19, -13};
      default -> null;
    };
  }

  /** True for faults of a single node, whose band is as narrow as its lane. */
  public static boolean isNarrow(FaultKind kind) {
    return place(kind) != null;
  }

  /** Draws the bands. Call this before everything else is drawn. */
  void paintBands() {
    for (Fault fault : stage.scene().faults()) {
      double y1 = stage.begin(fault.from(), fault.began());
      double height = Math.max(8, end(fault) - y1);
      double left = 0;
      for (double[] band : bands(fault)) {
        left = left == 0 ? band[0] : left;
        paintBand(stage.svg(), fault.kind(), Area.upright(band[0], y1, band[1] - band[0], height));
      }
      paintWalls(fault, y1, height);
      askForLabel(fault, left, y1);
    }
  }

  private double end(Fault fault) {
    return fault.ended() ? stage.y(fault.to()) : stage.time().bottom();
  }

  /** Draws the crashes on the lanes. Call this after the lanes are drawn. */
  void paintSigns() {
    for (Fault fault : stage.scene().faults()) {
      for (String node : fault.nodes()) {
        double x = stage.x(node);
        if (fault.kind() == FaultKind.CRASH && fault.began()) {
          paintCrash(stage.svg(), x, stage.y(fault.from()));
        }
      }
    }
  }

  /** A bolt of lightning, because a cross is a lost message. */
  static void paintCrash(Svg svg, double x, double y) {
    String bolt = Svg.through(x + 4, y - 10) + " l-10 12 h5 l-3 9 l10 -13 h-5 Z";
    svg.path(bolt, "stroke", "#ffffff", "stroke-width", 3, "paint-order", "stroke");
  }

  /**
   * The border of a band: dashes for faults that come and go, and dots for those that affect single
   * messages.
   */
  private static String edge(FaultKind kind) {
    return switch (kind) {
      case CRASH_LOOP, FAILPOINT, FLAPPING -> "4 3";
      case LOSS, DUPLICATION, REORDERING, DELAY -> "1 3";
      default -> "";
    };
  }

  /**
   * Draws a band whose kind is visible without colour, too: by position, border, or the hatching of
   * a pause.
   */
  static void paintBand(Svg svg, FaultKind kind, Area area) {
    double left = area.x() - area.width() / 2;
    double top = area.y() - area.height() / 2;
    String opacity = area.width() < 10 ? "0.45" : kind == FaultKind.CRASH ? "0.08" : "0.1";
    List<Object> look =
        new ArrayList<>(List.of("rx", 3, "fill", colour(kind), "fill-opacity", opacity));
    String edge = edge(kind);
    if (!edge.isEmpty()) {
      look.addAll(List.of("stroke", colour(kind), "stroke-dasharray", edge));
    }
    svg.rect(left, top, area.width(), area.height(), look.toArray());
    if (kind == FaultKind.PAUSE) {
      paintHatch(svg, area.x(), area.width() / 2, top, top + area.height());
    }
  }

  /** Draws the sign of a kind for the legend, around a point. */
  public static void paintSign(Svg svg, FaultKind kind, double x, double y) {
    if (kind == FaultKind.CRASH) {
      paintCrash(svg, x, y);
      return;
    }
    double[] place = place(kind);
    double width = place == null ? 18 : Math.min(18, place[1] - place[0]);
    paintBand(svg, kind, Area.upright(x - width / 2, y - 6, width, 12));
  }

  /** Left and right edges. Neighbouring lanes that a network fault affects share a band. */
  private List<double[]> bands(Fault fault) {
    TreeSet<Integer> columns = new TreeSet<>();
    fault.nodes().forEach(node -> columns.add(stage.layout().index(node)));
    if (columns.isEmpty()) {
      return List.of(new double[] {stage.layout().firstX() - 40, stage.layout().lastX() + 40});
    }
    double[] place = place(fault.kind());
    double half = Math.min(44, stage.layout().spacing() * 0.42);
    List<double[]> bands = new ArrayList<>();
    for (int column : columns) {
      double x = stage.layout().x(column);
      if (place != null) {
        bands.add(new double[] {x + place[0], x + place[1]});
      } else if (columns.contains(column - 1)) {
        bands.get(bands.size() - 1)[1] = x + half;
      } else {
        bands.add(new double[] {x - half, x + half});
      }
    }
    return bands;
  }

  /**
   * Draws walls between the groups of a partition, which its detail names: "athens | byzantium
   * cyrene".
   */
  private void paintWalls(Fault fault, double y, double height) {
    List<Side> sides = FaultText.sidesIn(fault.detail());
    if (fault.kind() != FaultKind.PARTITION || sides.size() < 2) {
      return;
    }
    int before = -1;
    for (int i = 0; i < stage.scene().lanes().size(); i++) {
      int side = side(sides, stage.scene().lanes().get(i));
      if (side >= 0 && before >= 0 && side != before) {
        double x = (stage.layout().x(i - 1) + stage.layout().x(i)) / 2;
        stage
            .svg()
            .line(
                x,
                y,
                x,
                y + height,
                "stroke",
                Palette.VERMILLION,
                "stroke-width",
                2,
                "stroke-dasharray",
                "7 4",
                "stroke-opacity",
                "0.55");
      }
      before = side;
    }
  }

  /** The group of a lane; -1 if it is in none. */
  private static int side(List<Side> sides, Lane lane) {
    int others = -1;
    for (int i = 0; i < sides.size(); i++) {
      if (sides.get(i).nodes().containsAll(lane.nodes())) {
        return i;
      }
      others = sides.get(i).isRest() && !lane.client() ? i : others;
    }
    return others;
  }

  static void paintHatch(Svg svg, double x, double half, double y1, double y2) {
    StringBuilder hatch = new StringBuilder();
    for (double y = y1; y + half <= y2; y += 6) {
      hatch
          .append(hatch.length() == 0 ? "" : " ")
          .append(Svg.through(x - half, y + half, x + half, y));
    }
    if (hatch.length() > 0) {
      svg.path(hatch.toString(), "stroke", Palette.BLUE, "stroke-opacity", "0.4");
    }
  }

  private void askForLabel(Fault fault, double left, double y) {
    String kind = fault.kind().words();
    String full = Wording.label(fault, stage.scene());
    String when = fault.began()
        ? ""
        : (fault.kind() == FaultKind.CRASH ? " at " : " since ") + Text.duration(fault.since());
    List<Spot> spots = new ArrayList<>();
    if (isNarrow(fault.kind()) && !fault.nodes().isEmpty()) {
      spots.addAll(Stage.beside(stage.x(fault.nodes().get(0)), y, 23));
    }
    for (double down : new double[] {-4, 14, 28, 42, -18}) {
      spots.add(Spot.right(left + 4, y + down));
    }
    List<String> words =
        List.of(Labels.cut(full, 520) + when, Labels.cut(full, 200) + when, kind + when);
    stage.headline(0, words, Palette.ink(colour(fault.kind())), spots);
  }
}
