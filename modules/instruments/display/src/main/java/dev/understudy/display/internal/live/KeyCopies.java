package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.display.internal.markup.Text;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values that the nodes have for one key, or for "" if each node is one value. */
final class KeyCopies {
  private static final int MAX_SHARED = 8; // characters that precede a difference in a long value
  private static final int LONG = 18; // characters
  private static final int MAX_WIDTH = 40; // in ems

  final String key;
  final Map<String, NodeSummary.Value> values; // by node
  final boolean differ;
  private final Map<String, String> texts = new LinkedHashMap<>(); // by node

  KeyCopies(String key, Map<String, NodeSummary.Value> values) {
    this.key = key;
    this.values = values;
    Object any = values.values().iterator().next();
    differ = !values.values().stream().allMatch(any::equals);
    values.forEach((node, value) -> texts.put(node, textOf(value)));
    int skipped = skippable(texts.values().stream().distinct().toList());
    texts.replaceAll(
        (node, text) -> cut(skipped == 0 ? text : "…" + text.substring(skipped), MAX_WIDTH));
  }

  /** True if nodes have different values, and do not merely lack one. */
  boolean isConflict() {
    return presentTexts().size() > 1;
  }

  /** Such as "cart = apples". */
  String at(String node) {
    return (key.isEmpty() ? "" : Text.oneLine(Text.cutName(key, 1, 7)) + " = ") + texts.get(node);
  }

  String valueAt(String node) {
    return texts.get(node);
  }

  String inWords() {
    if (!differ) {
      return "the copies agree: " + at(texts.keySet().iterator().next());
    }
    List<String> sides =
        isConflict() ? presentTexts() : texts.values().stream().distinct().toList();
    return (key.isEmpty() ? "the copies differ" : cut(key, MAX_WIDTH) + " differs")
        + (sides.size() > 1 ? ": " + String.join(" vs ", sides) : "");
  }

  private List<String> presentTexts() {
    return values.keySet().stream()
        .filter(node -> values.get(node).isPresent())
        .map(texts::get)
        .distinct()
        .toList();
  }

  /** Long values that begin alike are shown from just before the first difference. */
  private static int skippable(List<String> texts) {
    if (texts.size() < 2 || texts.stream().allMatch(text -> text.length() <= LONG)) {
      return 0;
    }
    String first = texts.get(0);
    int shared = first.length();
    for (String other : texts.subList(1, texts.size())) {
      shared = Math.min(shared, Arrays.mismatch(first.toCharArray(), other.toCharArray()));
    }
    return shared > MAX_SHARED ? first.offsetByCodePoints(shared, -2) : 0;
  }

  private static String textOf(Object value) {
    try {
      return String.valueOf(value.toString());
    } catch (RuntimeException thrown) { // the picture must go on
      return "(" + thrown + ")";
    }
  }

  private static String cut(String text, int ems) {
    return Text.oneLine(Text.cut(text, 1, ems));
  }
}
