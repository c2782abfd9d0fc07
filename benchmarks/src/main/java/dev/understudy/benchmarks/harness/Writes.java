package dev.understudy.benchmarks.harness;

import dev.understudy.storage.Command;
import java.util.List;
import java.util.Random;

/**
 * Creates the same writes for all systems. They use sixteen keys in turn, so that the state stays
 * small. Each value is a new string, cut from another place of a text that has quotes, backslashes,
 * line breaks and letters of several scripts.
 */
public final class Writes {
  private static final int KEYS = 16;
  private static final int PLACES = 1009; // a prime, so that every key gets every value
  private static final List<String> WORDS = List.of(
      "{\"order\":",
      "\"customer\":",
      "\"shipped\",",
      "2049.50},",
      "the parcel ",
      "was left at ",
      "the front door ",
      "of warehouse ",
      "number 7731 ",
      "on Tuesday ",
      "C:\\depot\n",
      "Zürich ",
      "東京 ");

  private final String[] keys = new String[KEYS];
  private final String text;
  private final int[] begins = new int[PLACES];
  private final int[] ends = new int[PLACES];
  private int key;
  private int place;

  /** Creates writes whose values have this number of bytes in UTF-8. */
  public Writes(int bytes) {
    for (int i = 0; i < KEYS; i++) {
      keys[i] = "key" + i;
    }
    Random random = new Random(1);
    StringBuilder words = new StringBuilder();
    while (words.length() < 2 * PLACES + bytes) {
      words.append(WORDS.get(random.nextInt(WORDS.size())));
    }
    text = words.toString();
    int begin = 0;
    for (int found = 0; found < PLACES; begin++) {
      int end = begin;
      int length = 0;
      for (; length < bytes; end++) {
        length +=
            text.charAt(end) < 0x80 ? 1 : text.charAt(end) < 0x800 ? 2 : 3; // allocates nothing
      }
      if (length == bytes) { // otherwise the value would end inside a letter
        begins[found] = begin;
        ends[found++] = end;
      }
    }
  }

  public Command.Put next() {
    key = (key + 1) % KEYS;
    place = (place + 1) % PLACES;
    return new Command.Put(keys[key], text.substring(begins[place], ends[place]));
  }
}
