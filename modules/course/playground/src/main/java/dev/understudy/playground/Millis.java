package dev.understudy.playground;

import dev.understudy.cluster.trace.TraceEvent;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;

/** Times as links and the page have them: milliseconds, for moments that are whole microseconds. */
final class Millis {
  private Millis() {}

  /** Takes the nearest moment, so that a sum of two times is a time, whatever its last digits are. */
  static Duration parse(String text) {
    if (!text.matches("\\d{1,10}(\\.\\d{1,30})?")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a time: give milliseconds, such as 1500");
    }
    BigDecimal millis = new BigDecimal(text).setScale(3, RoundingMode.HALF_UP);
    return Duration.ofNanos(millis.movePointRight(6).longValueExact());
  }

  /** Rounds up, so that an event has happened at the time that is shown for it. */
  static double of(Duration time) {
    return Math.ceil(time.toNanos() / 1e3) / 1e3;
  }

  static double of(TraceEvent event) {
    return of(Duration.ofNanos(event.atNanos()));
  }
}
