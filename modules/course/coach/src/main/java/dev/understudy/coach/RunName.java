package dev.understudy.coach;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Names one run of a suite in a single word, such as {@code 5c1e.1.1.17.acab.v1.3.0-7f3a.9d04}.
 * The faults of a shrunk run follow from it alone, whatever the class under test does by now.
 *
 * @param test the {@link #digest} of the test's moral
 * @param call counts the test's calls of {@link Trial}, from 1
 * @param number counts the runs of a seed, from 0
 * @param kept which tries of the shrinker failed too, as one {@link #step} for each
 */
record RunName(String test, int call, long seed, int number, String kept, Origin origin) {
  private static final Pattern WORD =
      Pattern.compile("(\\p{XDigit}{4})\\.(\\d{1,9})\\.(-?\\d{1,19})\\.(\\d{1,9})\\.([a-z]*)"
          + "\\.v([\\d.]+)-(\\p{XDigit}*)\\.\\p{XDigit}{4}");
  private static final int LETTERS = 25;

  /** Reads the word, or a command that ends with it. */
  static RunName parse(String line) {
    String word = line.strip().replaceFirst(".*[\\s=]", "");
    Matcher parts = WORD.matcher(word);
    if (!parts.matches() || !word.equals(signed(word.substring(0, word.lastIndexOf('.'))))) {
      throw new ExerciseException("'" + word + "' names no run: copy the whole line \"replay\" of"
          + " a report. It ends with a word such as "
          + new RunName("5c1e", 1, 1, 17, "acab", new Origin("1.3.0", "7f3a")));
    }
    return new RunName(
        parts.group(1),
        Integer.parseInt(parts.group(2)),
        Long.parseLong(parts.group(3)),
        Integer.parseInt(parts.group(4)),
        parts.group(5),
        new Origin(parts.group(6), parts.group(7)));
  }

  static String digest(String text) {
    CRC32 sum = new CRC32();
    sum.update(text.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%04x", sum.getValue() & 0xffff);
  }

  boolean isOf(String moral) {
    return test.equals(digest(moral));
  }

  /** This name after one more try has failed, which followed so many that passed. */
  RunName step(int passed) {
    String letters = "z".repeat(passed / LETTERS) + (char) ('a' + passed % LETTERS);
    return new RunName(test, call, seed, number, kept + letters, origin);
  }

  /** Without the checksum, a line that was copied in part would play another run. */
  private static String signed(String text) {
    return text + "." + digest(text);
  }

  @Override
  public String toString() {
    String from = "v" + origin.version() + "-" + origin.source();
    return signed(test + "." + call + "." + seed + "." + number + "." + kept + "." + from);
  }
}
