package dev.understudy.playground;

import dev.understudy.cluster.trace.TraceEvent;
import java.math.BigDecimal;
import java.time.Duration;

/** Times as links and the page have them: milliseconds with up to three decimals. */
final class Millis {
  private Millis() {}

  static Duration parse(String text) {
    if (!text.matches("\\d{1,10}(\\.\\d{1,3})?")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a time: give milliseconds, such as 1500");
    }
    return Duration.ofNanos(new BigDecimal(text).movePointRight(6).longValueExact());
  }

  /** Rounds up, so that an event has happened at the time that is shown for it. */
  static double of(Duration time) {
    return Math.ceil(time.toNanos() / 1e3) / 1e3;
  }

  static double of(TraceEvent event) {
    return of(Duration.ofNanos(event.atNanos()));
  }
}
