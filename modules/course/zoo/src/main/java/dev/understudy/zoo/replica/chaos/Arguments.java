package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Schedule;
import java.time.Duration;

/** Checks the parts of acts, which may come from a file. */
final class Arguments {
  private static final int MOST_TIMES = 1000;

  private Arguments() {}

  static void checkName(String who) {
    if (who == null || who.isBlank()) {
      throw new IllegalArgumentException(
          "an act needs the name of who does it but got '" + who + "'");
    }
  }

  static void checkTimes(int times) {
    if (times < 1 || times > MOST_TIMES) {
      throw new IllegalArgumentException("times is " + times + ": give 1 to " + MOST_TIMES);
    }
  }

  static void checkDuration(String name, Duration given) {
    if (given == null || given.isNegative() || given.compareTo(Schedule.LONGEST) > 0) {
      throw new IllegalArgumentException(name + " is " + given + ": give 0 to " + Schedule.LONGEST);
    }
  }
}
