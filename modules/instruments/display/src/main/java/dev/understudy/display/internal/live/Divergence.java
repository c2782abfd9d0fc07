package dev.understudy.display.internal.live;

import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.live.Story.Label;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What each node had for one key, from the first difference between its copies on. */
final class Divergence {
  private final Map<String, Spans<Label>> values = new LinkedHashMap<>(); // by node

  void add(long at, KeyCopies copies) {
    for (String node : copies.values.keySet()) {
      Spans<Label> had = values.computeIfAbsent(node, _ -> new Spans<>());
      Label value = new Label(copies.at(node), copies.valueAt(node));
      if (had.isEmpty() || !had.last().state().equals(value)) {
        had.change(at, value);
      }
    }
  }

  List<Span<Label>> valuesOf(String node) {
    return values.containsKey(node) ? values.get(node).all() : List.of();
  }
}
