package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.Point;
import dev.understudy.display.internal.diagram.Labels.Spot;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.RoleColours;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Scene.Band;
import dev.understudy.display.internal.scene.Scene.Fault;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.Scene.Mark;
import dev.understudy.display.internal.scene.Scene.Role;
import dev.understudy.display.internal.scene.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Draws the lanes, the roles on them and the small marks next to them. */
public final class LanePainter {
  private static final double HEADER = 20;
  private static final double BAND = 15; // half of its width
  private final Stage stage;
  private final RoleColours colours;
  private final Set<Point> noted = new HashSet<>();

  LanePainter(Stage stage) {
    this.stage = stage;
    colours = stage.scene().colours();
  }

  /** Draws the names of the lanes in a row of boxes, with the upper edge at {@code top}. */
  void paintNames(double top) {
    double room = Math.min(stage.layout().spacing() - 6, 160);
    for (Lane lane : stage.scene().lanes()) {
      double x = stage.x(lane.nodes().get(0));
      double full = Labels.width(lane.name()) * Labels.BOLD;
      double size = Math.max(8, Labels.SIZE * Math.min(1, (room - 4) / full));
      double length = full * size / Labels.SIZE;
      double width = Math.min(room, Math.max(56, length + 14));
      List<Object> look = new ArrayList<>(
          List.of("font-size", size, "font-weight", "bold", "text-anchor", "middle"));
      if (length > room) {
        look.addAll(List.of("textLength", Math.max(1, room), "lengthAdjust", "spacingAndGlyphs"));
      }
      String fill = lane.client() ? "#ffffff" : "#eceff1";
      stage
          .svg()
          .rect(
              x - width / 2,
              top,
              width,
              HEADER,
              "rx",
              lane.client() ? 10 : 3,
              "fill",
              fill,
              "stroke",
              "#90a4ae");
      stage.svg().text(x, top + 15, lane.name(), look.toArray());
      stage.labels().block(Area.upright(x - width / 2, top, width, HEADER));
    }
  }

  void paintLines() {
    for (Lane lane : stage.scene().lanes()) {
      double x = stage.x(lane.nodes().get(0));
      double begin = stage.time().top();
      for (Fault fault : stage.scene().faults()) {
        if (fault.kind() == FaultKind.CRASH && fault.nodes().containsAll(lane.nodes())) {
          paintLine(x, begin, stage.begin(fault.from(), fault.began()));
          begin = fault.ended() ? stage.y(fault.to()) : Double.POSITIVE_INFINITY;
        }
      }
      paintLine(x, begin, stage.time().bottom());
      stage
          .labels()
          .lane(Area.upright(
              x - 3, stage.time().top(), 6, stage.time().bottom() - stage.time().top()));
    }
    stage.scene().roles().forEach(this::paintRole);
  }

  private void paintLine(double x, double from, double to) {
    if (from < to) {
      stage.svg().line(x, from, x, to, "stroke", "#90a4ae", "stroke-width", 1.5);
    }
  }

  private void paintRole(Role role) {
    double x = stage.x(role.node());
    double y1 = stage.begin(role.from(), role.began());
    boolean isReplaced = stage.scene().roles().stream()
        .anyMatch(next -> next.node().equals(role.node()) && next.from() > role.from());
    double y2 = isReplaced ? stage.y(role.to()) : stage.end(role.to());
    boolean leads = Palette.isLeading(role.name());
    paintRole(stage.svg(), colours.of(role.name()), x, y1, x, Math.max(y1 + 1, y2));
    if (stage.scene().epochs().size() > 1) {
      paintRail(stage.svg(), role.epoch(), x - 7.5, y1, x - 7.5, Math.max(y1 + 1, y2));
    }
    String name = Labels.cut(role.name(), 110);
    List<String> words = List.of(name + stage.words().epochOf(role, stage.scene()), name);
    List<Spot> spots = new ArrayList<>(Stage.beside(x, y1, leads ? 9 : 8));
    for (double y = y1 + 38; y < y2; y += 12) { // better further down than without the epoch
      spots.add(new Spot(x + 9, y, "start", 0, leads ? 4 + (y - y1) / 200 : 3, false));
    }
    if (leads) {
      stage.headline(1, words, Palette.INK, spots);
    } else {
      stage.labels().wish(new Labels.Wish(4, words, Palette.MUTED, false, 3, spots));
    }
  }

  /** Draws the line of a role. Each colour has its own width or white core, and a leader's is thick. */
  public static void paintRole(Svg svg, String colour, double x1, double y1, double x2, double y2) {
    String core = Palette.core(colour);
    double width = colour.equals(Palette.ORANGE) ? 8 : core.isEmpty() ? 4 : 6;
    svg.line(x1, y1, x2, y2, "stroke", colour, "stroke-width", width);
    if (!core.isEmpty()) {
      svg.line(x1, y1, x2, y2, "stroke", "#ffffff", "stroke-width", 2, "stroke-dasharray", core);
    }
  }

  /** An edge that lies in the window is a thick line with a label. */
  void paintBand(Band band) {
    double x = stage.x(band.node());
    boolean began = band.from() >= stage.scene().from();
    boolean ended = band.to() <= stage.scene().to();
    double y1 = stage.begin(band.from(), began);
    double y2 = ended ? stage.y(band.to()) : stage.time().bottom();
    stage
        .svg()
        .rect(x - BAND, y1, 2 * BAND, y2 - y1, "fill", Palette.GREEN, "fill-opacity", "0.22");
    paintEdge(
        x, y1, began, band.name() + (began ? " begins" : " since " + Text.duration(band.from())));
    paintEdge(x, y2, ended, band.name() + (ended ? " ends" : " continues"));
  }

  private void paintEdge(double x, double y, boolean isInWindow, String label) {
    if (isInWindow) {
      stage.svg().line(x - BAND, y, x + BAND, y, "stroke", Palette.PINE, "stroke-width", 2.5);
    }
    List<Spot> spots =
        new ArrayList<>(List.of(Spot.left(x - BAND - 3, y + 5), Spot.right(x + BAND + 3, y + 5)));
    spots.addAll(Stage.beside(x, y, BAND + 3).subList(0, 4)); // farther off is another moment
    spots.add(new Spot(x, y + 16, "middle", 0));
    stage.headline(0, List.of(label), Palette.PINE, spots);
  }

  /** Draws the line of an epoch, which has its own colour and dashes. */
  static void paintRail(Svg svg, long epoch, double x1, double y1, double x2, double y2) {
    svg.line(
        x1,
        y1,
        x2,
        y2,
        "stroke",
        Palette.epoch(epoch),
        "stroke-width",
        2.5,
        "stroke-dasharray",
        Palette.dashes(epoch));
  }

  void paintMarks() {
    stage.scene().marks().forEach(this::paintMark);
  }

  private void paintMark(Mark mark) {
    double x = stage.x(mark.lane());
    double y = stage.y(mark.at());
    switch (mark.kind()) {
      case START -> {
        paintDot(stage.svg(), x, y, "#90a4ae");
        stage.labels().block(Area.upright(x - 4, y - 4, 8, 8));
      }
      case RESTART -> {
        paintDot(stage.svg(), x, y, "#ffffff");
        stage.headline(3, List.of("restarts"), Palette.INK, Stage.beside(x, y, 9));
      }
      case SAVE -> {
        paintSave(stage.svg(), x, y, false);
        String text = Wording.saved(mark);
        stage.remark(
            8,
            List.of(text, Labels.cut(text, stage.layout().spacing() - 16)),
            Palette.MUTED,
            Stage.beside(x, y, 8));
      }
      case FLUSH -> paintSave(stage.svg(), x, y, true);
      case TIMER -> {
        paintTimer(stage.svg(), x + 11, y);
        stage.remark(9, List.of(mark.text()), Palette.MUTED, List.of(Spot.right(x + 18, y + 5)));
      }
      case NOTE -> paintNote(mark, x, y);
    }
  }

  static void paintDot(Svg svg, double x, double y, String fill) {
    svg.circle(x, y, 4, "fill", fill, "stroke", Palette.INK, "stroke-width", 1.2);
  }

  static void paintSave(Svg svg, double x, double y, boolean durable) {
    svg.rect(
        x - 3,
        y - 3,
        6,
        6,
        "fill",
        durable ? Palette.BLUE : "#ffffff",
        "stroke",
        Palette.BLUE,
        "stroke-width",
        1.2);
  }

  static void paintTimer(Svg svg, double x, double y) {
    svg.circle(x, y, 4, "fill", "#ffffff", "stroke", Palette.MUTED);
    svg.path(Svg.through(x, y - 2.5, x, y, x + 2, y), "fill", "none", "stroke", Palette.MUTED);
  }

  /** The notes of one instant share a label, which keeps their order. */
  private void paintNote(Mark mark, double x, double y) {
    if (!noted.add(new Point(x, y))) {
      return;
    }
    paintDiamond(stage.svg(), x, y);
    String text = stage.scene().marks().stream()
        .filter(m -> m.kind() == mark.kind() && m.at() == mark.at() && stage.x(m.lane()) == x)
        .map(Mark::text)
        .collect(Collectors.joining("; "));
    double gap = stage.layout().spacing() - 16;
    List<String> words = List.of(
        Labels.wrap(text, gap, 3),
        Labels.wrap(text, 2 * gap, 1),
        Labels.wrap(text, gap, 1),
        Labels.wrap(text, 90, 1));
    stage
        .labels()
        .wish(new Labels.Wish(
            3, words, Palette.BLUE, false, 8, Stage.beside(x, y, 8).subList(0, 10)));
  }

  static void paintDiamond(Svg svg, double x, double y) {
    svg.path(
        Svg.through(x, y - 4.5, x + 4.5, y, x, y + 4.5, x - 4.5, y) + " Z", "fill", Palette.BLUE);
  }
}
