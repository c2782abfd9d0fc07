package dev.understudy.sockets;

import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.regex.Pattern;

/** Something that a node has done in a task, such as "sent to db: POST /orders/17". */
record Step(String node, String words) {
  static final String BLOCKING = "ran blocking code";

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
  private static final int MAX_WORDS = 8;

  /** Steps of one kind differ only in words with digits, which are mostly ids. */
  List<String> kind() {
    return BETWEEN_WORDS
        .splitAsStream(node + " " + words)
        .filter(word -> word.equals(node) || word.chars().noneMatch(Character::isDigit))
        .limit(MAX_WORDS)
        .toList();
  }

  /**
   * Draws a kind word by word. So neither a frequent kind drowns the others, nor a path that has
   * a new name in each request.
   */
  static List<String> draw(List<List<String>> kinds, RandomStream random) {
    List<List<String>> rest = kinds;
    for (int length = 1; rest.size() > 1; length++) {
      int known = length;
      List<String> start =
          random.pick(rest.stream().map(kind -> start(kind, known)).distinct().toList());
      rest = rest.stream().filter(kind -> start(kind, known).equals(start)).toList();
    }
    return rest.get(0);
  }

  private static List<String> start(List<String> kind, int length) {
    return kind.subList(0, Math.min(length, kind.size()));
  }
}
