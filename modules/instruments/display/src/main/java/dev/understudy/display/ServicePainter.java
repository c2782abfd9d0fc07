package dev.understudy.display;

import static dev.understudy.display.StoryPicture.MARGIN;
import static dev.understudy.display.StoryPicture.TEXT;

import java.util.List;

/** Draws the fences and storages of a {@link Moment} as rows of boxes below the members. */
record ServicePainter(Moment moment) {
  private static final int PER_ROW = 3;
  private static final double GAP = 8;
  private static final double WIDTH = (StoryPicture.WIDTH - 2 * MARGIN + GAP) / PER_ROW - GAP;
  private static final double HEIGHT = 46;

  double height() {
    int rows = (moment.services().size() + PER_ROW - 1) / PER_ROW;
    return rows * (HEIGHT + GAP);
  }

  void paint(Svg svg, double top) {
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
    svg.rect(left, top, WIDTH, HEIGHT, "fill", isStill ? Palette.FAINT : "#ffffff")
        .endGroup();
    double room = WIDTH - 2 * GAP;
    String writes = Text.cut(moment.writes(name), TEXT, room * 2 / 3);
    String title = Text.cutName(name, TEXT * 1.1, room - Text.width(writes, TEXT));
    svg.text(left + GAP, top + 19, title, "font-weight", "bold");
    svg.text(
        left + GAP + room,
        top + 19,
        writes,
        "text-anchor",
        "end",
        "fill",
        isStill ? Palette.INK : Palette.RUST);
    svg.text(left + GAP, top + 38, Text.cut(moment.state(name), TEXT, room));
  }
}
