package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.scene.Composition;
import java.util.Locale;
import java.util.Set;

/** The unit and the decimals of a diagram's times. */
record Ticks(boolean isInSeconds, int millisDecimals) {
  private static final int MAX_DECIMALS = 3;

  /** Whole milliseconds, unless the typical message is much faster than that. */
  static Ticks of(Composition what) {
    long pace = TimeScale.pace(what);
    return new Ticks(
        what.moments().last() >= 1_000_000_000L, pace >= 500_000 ? 0 : pace >= 50_000 ? 1 : 2);
  }

  /** With as many more decimals as it takes to say in which order these moments are. */
  Ticks tellingApart(Set<Long> moments) {
    boolean areApart = moments.stream().map(this::label).distinct().count() == moments.size();
    return areApart || millisDecimals == MAX_DECIMALS
        ? this
        : new Ticks(isInSeconds, millisDecimals + 1).tellingApart(moments);
  }

  String label(long nanos) {
    String format = "%." + (millisDecimals + (isInSeconds ? 3 : 0)) + "f";
    return String.format(Locale.ROOT, format, nanos / (isInSeconds ? 1e9 : 1e6));
  }

  String unit() {
    return isInSeconds ? "s" : "ms";
  }
}
