package dev.understudy.display.internal.live;

import static dev.understudy.display.internal.live.FrameSize.TEXT;

import dev.understudy.display.internal.live.Story.News;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.List;

/** Draws the headline of a {@link Moment} and the latest news or, in the last frame, the totals. */
public final class PanelPainter {
  private static final double LEFT = RingPainter.WIDTH + 22;
  private static final double WIDTH = FrameSize.WIDTH - FrameSize.MARGIN - LEFT;
  private static final double HEADLINE = 24;
  private static final double HEAD = 34; // the height of the headline
  private static final double LINE = 22;
  private static final int MAX_TOTALS = 8;
  private static final int MAX_LINES = 3; // for one piece of news

  private final Moment moment;
  private final double indent; // the width of the times before the news
  private final List<News> items;

  /** The news fit into this height. The totals may need more. */
  public PanelPainter(Moment moment, double room) {
    this.moment = moment;
    indent =
        moment.isLast() ? 0 : Math.max(62, Text.width(Moment.time(moment.story().now()), TEXT) + 6);
    items = new ArrayList<>(
        moment.isLast() ? moment.summary(MAX_TOTALS) : moment.latestNews((int) (room / LINE)));
    while (!moment.isLast() && height() > room) {
      items.remove(0);
    }
  }

  public double height() {
    return HEAD + LINE * items.stream().mapToInt(item -> linesOf(item).size()).sum();
  }

  public void paint(Svg svg, double top) {
    News headline = moment.isLast() ? new News(0, "The whole run", false) : moment.headline();
    double size = Text.width(headline.text(), HEADLINE * 1.1) <= WIDTH ? HEADLINE : 18;
    svg.group("font-size", size, "font-weight", "bold");
    svg.text(
        LEFT, top + HEADLINE, Text.cut(headline.text(), size * 1.1, WIDTH), "fill", ink(headline));
    svg.endGroup();
    double y = top + HEAD + TEXT;
    for (News item : items) {
      if (!moment.isLast()) {
        svg.text(
            LEFT + indent - 10,
            y,
            Moment.time(item.at()),
            "text-anchor",
            "end",
            "fill",
            Palette.MUTED);
      }
      for (String line : linesOf(item)) {
        svg.text(LEFT + indent, y, line, "fill", ink(item));
        y += LINE;
      }
    }
  }

  private List<String> linesOf(News item) {
    return Text.wrap(item.text(), TEXT, WIDTH - indent, MAX_LINES);
  }

  private static String ink(News line) {
    return line.isBad() ? Palette.RUST : Palette.INK;
  }
}
