package dev.understudy.store;

import java.util.Random;

/**
 * The writes of a load. Equal plans give equal keys and values for record {@code i}, counted from
 * 1, so a later reader can check the content.
 */
public final class LoadPlan {
  private static final int ROOM = 4096; // longer than a value, so that values differ
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";

  private final long records;
  private final long keys;
  private final int valueBytes;
  private final int concurrency;
  private final String text;

  /**
   * Creates a plan.
   *
   * @param records the number of writes
   * @param keys the number of keys, which are used in turn
   * @param valueBytes the length of each value
   * @param concurrency the number of writes under way
   * @param seed determines the values
   */
  public LoadPlan(long records, long keys, int valueBytes, int concurrency, long seed) {
    this.records = records;
    this.keys = keys;
    this.valueBytes = valueBytes;
    this.concurrency = concurrency;
    this.text = text(valueBytes + ROOM, new Random(seed));
  }

  long records() {
    return records;
  }

  int concurrency() {
    return concurrency;
  }

  /** The key of record {@code i}. */
  public String key(long i) {
    String number = Long.toString((i - 1) % keys + 1);
    return "load-" + "0".repeat(Math.max(0, 10 - number.length())) + number;
  }

  /** The value of record {@code i}: its number, if there is room, followed by random text. */
  public String value(long i) {
    String number = i + " ";
    if (number.length() >= valueBytes) {
      return number.substring(0, valueBytes);
    }
    int from = (int) (i * 31 % ROOM);
    return number + text.substring(from, from + valueBytes - number.length());
  }

  private static String text(int length, Random random) {
    StringBuilder text = new StringBuilder(length);
    for (int i = 0; i < length; i++) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return text.toString();
  }
}
