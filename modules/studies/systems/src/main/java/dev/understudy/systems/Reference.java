package dev.understudy.systems;

import java.util.Locale;

/**
 * Known figures of a real system, to be compared with its miniature.
 *
 * @param source where the figures come from, and with which settings
 * @param detection from the failure until the system begins to act on it
 * @param rto from the failure to the next acknowledged write
 * @param rpo how much acknowledged data is lost
 */
public record Reference(String source, Seconds detection, Seconds rto, Seconds rpo) {
  /** A range of seconds. */
  public record Seconds(double least, double most) {
    /** No figure is known. */
    public static final Seconds UNKNOWN = new Seconds(Double.NaN, Double.NaN);

    /** Whether there is a figure. */
    public boolean isKnown() {
      return !Double.isNaN(least);
    }

    /**
     * Compares a value with the range: "below", "within" or "above", with a tolerance of a quarter.
     */
    public String placeOf(double value) {
      return value < least * 0.75 ? "below" : value > most * 1.25 ? "above" : "within";
    }

    @Override
    public String toString() {
      return !isKnown() ? "-" : least == most ? text(least) : text(least) + "–" + text(most);
    }

    private static String text(double seconds) {
      boolean isWhole = seconds == Math.rint(seconds);
      return String.format(Locale.ROOT, isWhole ? "%.0f" : "%.1f", seconds);
    }
  }
}
