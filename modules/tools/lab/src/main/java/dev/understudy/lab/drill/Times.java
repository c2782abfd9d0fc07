package dev.understudy.lab.drill;

import dev.understudy.lab.cli.WrongInput;
import java.math.BigDecimal;
import java.time.Duration;

/** Times that a user gives to a drill. They are printed without rounding. */
final class Times {
  private static final Duration MAX = Duration.ofHours(1);

  private Times() {}

  /** For a report: 250 ms, 3 s, 1.25 s. */
  static String text(Duration time) {
    long millis = time.toMillis();
    return millis < 1000
        ? millis + " ms"
        : BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s";
  }

  /** An option for a command line, after a space; "" if the time is null. */
  static String typed(String option, Duration time) {
    if (time == null) {
      return "";
    }
    long millis = time.toMillis();
    return " " + option + " " + (millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms");
  }

  /** Refuses a time whose run would not fit into memory. */
  static void check(String option, Duration time) {
    if (time != null && time.compareTo(MAX) > 0) {
      throw new WrongInput(option + " is " + text(time) + ", but a drill keeps every event of a"
          + " run: give at most 1h, or use ./lab review, which skips long waits");
    }
  }
}
