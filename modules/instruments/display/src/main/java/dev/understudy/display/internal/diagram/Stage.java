package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.diagram.Labels.Spot;
import dev.understudy.display.internal.diagram.Labels.Wish;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Wording;
import java.util.List;

/** What all painters of a diagram share. */
record Stage(Scene scene, Layout layout, TimeScale time, Svg svg, Labels labels, Wording words) {
  double x(String lane) {
    return layout.x(lane);
  }

  double y(long at) {
    return time.y(at);
  }

  /** Where a span begins. If it began before the window, it comes from the upper edge. */
  double begin(long from, boolean began) {
    return began ? time.y(from) : time.top();
  }

  /** Where a span ends. If it continues after the window, it extends to the lower edge. */
  double end(long to) {
    return to >= scene.to() ? time.bottom() : time.y(to);
  }

  /** Requests an important text, which may cross lines if necessary. */
  void headline(int rank, List<String> variants, String colour, List<Spot> spots) {
    labels.wish(new Wish(rank, variants, colour, true, rank <= Labels.NEEDED ? 16 : 7, spots));
  }

  /** Requests a text that is omitted if there is not enough room. */
  void remark(int rank, List<String> variants, String colour, List<Spot> spots) {
    labels.wish(new Wish(rank, variants, colour, false, 0.5, spots));
  }

  /** The usual places next to a point on a lane: right or left of it, slightly above or below. */
  static List<Spot> beside(double x, double y, double distance) {
    return List.of(
        Spot.right(x + distance, y - 5),
        Spot.left(x - distance, y - 5),
        Spot.right(x + distance, y + 15),
        Spot.left(x - distance, y + 15),
        Spot.right(x + distance, y + 5),
        Spot.left(x - distance, y + 5),
        Spot.right(x + distance, y - 14),
        Spot.left(x - distance, y - 14),
        Spot.right(x + distance, y - 22),
        Spot.left(x - distance, y - 22),
        Spot.right(x + distance, y + 28),
        Spot.left(x - distance, y + 28));
  }
}
