package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.diagram.TimeScale.Break;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Composition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Draws the time axis: labels at the left edge, and a torn strip where time was skipped. */
public final class AxisPainter {
  private static final double LEAST_DISTANCE = Labels.SIZE;
  private final Stage stage;

  AxisPainter(Stage stage) {
    this.stage = stage;
  }

  /** The maximum width of the labels; the last one has the most digits. */
  public static double width(Composition what) {
    return Labels.width(Ticks.of(what).label(what.moments().last()));
  }

  /** Labels as many moments as fit, with the unit above them at {@code top}. */
  void paintTimes(Ticks ticks, double top) {
    double x = stage.layout().axis();
    Svg svg = stage.svg();
    svg.group("fill", Palette.MUTED, "text-anchor", "end");
    svg.text(x - 6, top + 14, ticks.unit(), "font-style", "italic");
    double last = Double.NEGATIVE_INFINITY;
    Set<String> written = new HashSet<>();
    for (Map.Entry<Long, Double> moment : stage.time().moments().entrySet()) {
      double y = moment.getValue();
      String label = ticks.label(moment.getKey());
      if (y - last >= LEAST_DISTANCE && written.add(label)) {
        svg.text(x - 6, y + 5, label);
        last = y;
      }
    }
    svg.endGroup();
    svg.line(x, stage.time().top(), x, stage.time().bottom(), "stroke", Palette.FAINT);
    svg.group("stroke", Palette.FAINT);
    stage.time().moments().values().forEach(y -> svg.line(x - 3, y, x, y));
    svg.endGroup();
  }

  /**
   * Interrupts all lanes where time was skipped, and says how much and which messages were counted.
   */
  void paintBreaks() {
    double left = stage.layout().axis() - 3;
    double right = stage.layout().lastX() + 40;
    for (Break gap : stage.time().breaks()) {
      if (gap.isCut()) {
        paintBreak(stage.svg(), left, right, gap.y());
      }
      if (!gap.isLabelled()) {
        continue;
      }
      boolean isIdle = gap.folded().isEmpty()
          && stage.scene().outside().notDrawn().isEmpty()
          && stage.scene().messages().stream()
              .noneMatch(m -> stage.y(m.sent()) < gap.y() && gap.y() < stage.y(m.end()));
      String idle = Text.duration(gap.nanos()) + (!gap.isCut() ? " later" : isIdle ? " idle" : "");
      String all = gap.folded().isEmpty() ? idle : idle + "  ·  " + gap.folded();
      String text = Labels.cut(all, stage.layout().width() - 60);
      double width = Labels.width(text) + 16;
      double middle = Math.max(stage.layout().middle(), width / 2 + 8);
      Area pill = Area.upright(middle - width / 2, gap.y() - 9, width, 18);
      stage
          .svg()
          .rect(
              middle - width / 2,
              gap.y() - 9,
              width,
              18,
              "rx",
              9,
              "fill",
              "#ffffff",
              "stroke",
              Palette.FAINT);
      stage.svg().text(middle, gap.y() + 5, text, "fill", Palette.MUTED, "text-anchor", "middle");
      stage.labels().block(pill);
      stage.labels().line(left, gap.y(), right, gap.y());
    }
  }

  /** A white strip between two wavy edges. */
  static void paintBreak(Svg svg, double left, double right, double y) {
    int halves = 2 * Math.max(1, (int) Math.round((right - left) / 10));
    String half = Text.coordinate((right - left) / halves) + " 0";
    String upper = " q" + Text.coordinate((right - left) / halves / 2) + " -2.5 " + half
        + (" t" + half).repeat(halves - 1);
    svg.rect(left, y - 3, right - left, 6, "fill", "#ffffff");
    svg.group("fill", "none", "stroke", Palette.FAINT);
    svg.path(Svg.through(left, y - 3) + upper);
    svg.path(Svg.through(left, y + 3) + upper);
    svg.endGroup();
  }
}
