package dev.understudy.detection.experiment;

import dev.understudy.sim.RandomStream;
import java.util.Locale;

/** Trouble of a process or its network that is not a crash. All times are in ms. */
public enum Trouble {
  /** The first observer loses its connection for up to 10 s; one in ten of the others does too. */
  GLITCH,
  /**
   * The process is paused, as by a garbage collection: mostly for less than 1 s, seldom for 10 s.
   */
  PAUSE,
  /** For one to three minutes each answer waits in a queue, for up to 15 s. */
  OVERLOAD,
  /** The switch of the first observer fails for up to 2 min; one in four of the others is behind it too. */
  SWITCH;

  /** Draws how long it lasts. */
  long length(RandomStream random) {
    return switch (this) {
      case GLITCH -> random.nextInt(10_000);
      // A Pareto distribution: pauses have a long tail, which a normal distribution does not have.
      case PAUSE -> (long) Math.min(60_000, 200 / Math.pow(1 - random.nextDouble(), 0.83));
      case OVERLOAD -> random.nextInt(60_000, 180_000);
      case SWITCH -> random.nextInt(20_000, 120_000);
    };
  }

  /** The probability that the first observer is cut off. */
  double cutsOff() {
    return this == GLITCH || this == SWITCH ? 1 : 0;
  }

  /** The probability that another one is cut off as well. */
  double cutsOffOthers() {
    return this == GLITCH ? 0.1 : this == SWITCH ? 0.25 : 0;
  }

  /** Draws the longest time that an answer waits, in ms. */
  int queue(RandomStream random) {
    return this == OVERLOAD ? random.nextInt(1000, 15_000) : 1;
  }

  /** Its name in a table. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
