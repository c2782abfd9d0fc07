package dev.understudy.coach;

/** Makes text that a submission controls fit for a report, a terminal and a spreadsheet. */
public final class Bounded {
  private Bounded() {}

  /**
   * The text with at most this many characters, and without control characters other than tabs and
   * line breaks. A longer one loses its middle, since the end of a failure names its seed.
   */
  public static String text(String text, int maxLength) {
    String gap = " [" + text.length() + " characters in all] ";
    int half = Math.max(0, maxLength - gap.length()) / 2;
    String kept = text.length() <= maxLength
        ? text
        : text.substring(0, half) + gap + text.substring(text.length() - half);
    return kept.replace("\r\n", "\n").replaceAll("[\\p{Cc}\\p{Cs}&&[^\\t\\n]]", "?");
  }
}
