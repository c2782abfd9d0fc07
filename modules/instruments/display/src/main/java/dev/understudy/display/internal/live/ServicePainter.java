package dev.understudy.display.internal.live;

import static dev.understudy.display.internal.live.FrameSize.MARGIN;
import static dev.understudy.display.internal.live.FrameSize.TEXT;

import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.List;

/** Draws the fences and storages of a {@link Moment} as rows of boxes below the members. */
public record ServicePainter(Moment moment) {
  private static final int PER_ROW = 3;
  private static final double GAP = 8;
  private static final double WIDTH = (FrameSize.WIDTH - 2 * MARGIN + GAP) / PER_ROW - GAP;
  private static final double HEIGHT = 46;
  private static final double LINE = 20;

  public double height() {
    int rows = (moment.services().size() + PER_ROW - 1) / PER_ROW;
    return isAlone() ? LINE + GAP : rows * (HEIGHT + GAP);
  }

  /** A single box is twice as wide and has one line, which leaves more of a slide to the strip. */
  private boolean isAlone() {
    return moment.services().size() == 1;
  }

  public void paint(Svg svg, double top) {
    List<String> names = moment.services();
    for (int i = 0; i < names.size(); i++) {
      int row = i / PER_ROW;
      int column = i % PER_ROW;
      paintBox(
          svg, names.get(i), MARGIN + column * (WIDTH + GAP), top + GAP + row * (HEIGHT + GAP));
    }
  }

  private void paintBox(Svg svg, String name, double left, double top) {
    NodeRow node = moment.story().nodes.get(name);
    boolean isStill = node.isDown() || node.isPaused();
    svg.group(
        "stroke", Palette.MUTED, "stroke-width", 2, "stroke-dasharray", isStill ? "7 5" : "none");
    double width = isAlone() ? 2 * WIDTH : WIDTH;
    double baseline = top + (isAlone() ? 17 : 19);
    svg.rect(
            left,
            top,
            width,
            isAlone() ? LINE + 3 : HEIGHT,
            "fill",
            isStill ? Palette.FAINT : "#ffffff")
        .endGroup();
    double room = WIDTH - 2 * GAP;
    String writes = Text.cut(moment.writes(name), TEXT, room * 2 / 3);
    String title = Text.cutName(name, TEXT * 1.1, room - Text.width(writes, TEXT));
    svg.text(left + GAP, baseline, title, "font-weight", "bold");
    svg.text(
        left + width - GAP,
        baseline,
        writes,
        "text-anchor",
        "end",
        "fill",
        isStill ? Palette.INK : Palette.RUST);
    double indent = isAlone() ? Text.width(title, TEXT * 1.1) + GAP : 0;
    svg.text(
        left + GAP + indent,
        isAlone() ? baseline : top + 38,
        Text.cut(moment.state(name), TEXT, room));
  }
}
