package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.scene.Composition;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Fate;
import dev.understudy.display.internal.scene.Scene.Fold;
import dev.understudy.display.internal.scene.Scene.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/**
 * The vertical positions of moments. A cluster may be idle for seconds and then decide everything
 * within a millisecond. So distance grows with the logarithm of time, and long idle periods are cut
 * out of the axis. Those that take a third of the picture's time, or hide messages, are labelled.
 * The wait after a lease is never cut out, because it is what the lease costs.
 */
final class TimeScale {
  private static final double LEAST = 10;
  private static final double MOST = 44;
  private static final double BROKEN = 22;
  private static final double LEAST_BROKEN = 16;
  private static final double LABELLED = 14; // more for a break with a label
  private static final double HEADLINE = 15;
  private static final double LOST_AT_ONCE = 20;
  private static final int IDLE = 7;
  private static final int CROWD = 120;

  /** A long period, which is mostly cut out of the axis; {@code y} is the middle of the gap. */
  record Break(double y, long nanos, String folded, boolean isLabelled, boolean isCut) {}

  private final TreeMap<Long, Double> heights = new TreeMap<>();
  private final List<Break> breaks = new ArrayList<>();
  private final List<Scene.Band> bands;
  private final long pace;
  private final long span;
  private final double density;
  private final double top;
  private final double bottom;

  /**
   * Calculates the positions of all moments, below {@code top}.
   *
   * @param squeeze 1 for the usual distance between rows, less to save room
   * @param rise the minimum vertical distance of a message in pixels, so that its arrow visibly
   *     slants
   */
  TimeScale(double top, Composition what, double squeeze, ToDoubleFunction<Message> rise) {
    TreeSet<Long> moments = what.moments();
    List<Message> messages = what.scene().messages();
    this.top = top;
    this.bands = what.scene().bands();
    this.pace = pace(what);
    this.span = moments.last() - moments.first();
    this.density = moments.size() > CROWD ? Math.min(0.7, squeeze) : squeeze;
    Map<Long, List<Message>> bySend = new TreeMap<>();
    messages.forEach(
        m -> bySend.computeIfAbsent(m.sent(), at -> new ArrayList<>()).add(m));
    Map<Long, Fold> foldAt = foldAt(what.scene().folds(), moments);
    Map<Long, Double> earliest = new TreeMap<>();
    double y = top + (what.scene().beginsInTheMiddle() ? 30 : 16);
    double tail = 0;
    Long before = null;
    for (long at : moments) {
      if (before != null) {
        y = next(y + tail, at, before, earliest.getOrDefault(at, 0.0), foldAt.get(before));
      }
      y += what.headlines().contains(at) ? HEADLINE * squeeze : 0;
      heights.put(at, y);
      tail = 0;
      for (Message m : bySend.getOrDefault(at, List.of())) {
        earliest.merge(m.end(), y + rise.applyAsDouble(m) * squeeze, Math::max);
        tail = Math.max(tail, m.end() == at && m.fate() == Fate.DROPPED ? LOST_AT_ONCE : 0);
      }
      before = at;
    }
    this.bottom = y + Math.max(tail + 10, 18);
  }

  /** The position of the moment {@code at}, after one that needs the room down to {@code y}. */
  private double next(double y, long at, long before, double earliest, Fold fold) {
    long gap = at - before;
    if (fold != null || gap > IDLE * pace) {
      boolean isWait = fold == null && isBetweenBands(before);
      boolean isLabelled = isWait || fold != null || gap > span / 3;
      double room = Math.max(LEAST_BROKEN, BROKEN * density) + (isLabelled ? LABELLED : 0);
      double next = Math.max(y + (isWait ? MOST : room), earliest);
      String folded = fold == null ? "" : fold.text();
      breaks.add(new Break((y + next) / 2, gap, folded, isLabelled, !isWait));
      return next;
    }
    double doublings = StrictMath.log(1 + 2.0 * gap / pace) / StrictMath.log(2);
    return Math.max(y + density * Math.min(MOST, LEAST + 11 * doublings), earliest);
  }

  private boolean isBetweenBands(long at) {
    return bands.stream().anyMatch(band -> band.to() == at)
        && bands.stream().anyMatch(band -> band.from() > at);
  }

  double y(long at) {
    Double exact = heights.get(at);
    if (exact != null) {
      return exact;
    }
    Map.Entry<Long, Double> before = heights.floorEntry(at);
    Map.Entry<Long, Double> after = heights.ceilingEntry(at);
    if (before == null || after == null) {
      return before == null ? top : bottom;
    }
    double share = (double) (at - before.getKey()) / (after.getKey() - before.getKey());
    return before.getValue() + share * (after.getValue() - before.getValue());
  }

  double top() {
    return top;
  }

  double bottom() {
    return bottom;
  }

  List<Break> breaks() {
    return breaks;
  }

  /** All moments with their own positions. */
  Map<Long, Double> moments() {
    return heights;
  }

  /** The typical latency of a message, or without messages the typical time between two moments. */
  static long pace(Composition what) {
    List<Long> times = new ArrayList<>();
    what.scene().messages().stream()
        .map(m -> m.end() - m.sent())
        .filter(t -> t > 0)
        .forEach(times::add);
    if (times.isEmpty()) {
      Long before = null;
      for (long at : what.moments()) {
        if (before != null) {
          times.add(at - before);
        }
        before = at;
      }
    }
    times.sort(null);
    return times.isEmpty() ? 1 : Math.max(1, times.get(times.size() / 2));
  }

  /** Places the marker of a fold where the most time passes between the drawn moments. */
  private static Map<Long, Fold> foldAt(List<Fold> folds, TreeSet<Long> moments) {
    Map<Long, Fold> at = new TreeMap<>();
    for (Fold fold : folds) {
      long best = fold.from();
      long widest = -1;
      for (long from : moments.subSet(fold.from(), true, fold.to(), false)) {
        long gap = moments.higher(from) - from;
        if (gap > widest) {
          widest = gap;
          best = from;
        }
      }
      at.put(best, fold);
    }
    return at;
  }
}
