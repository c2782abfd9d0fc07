package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.display.internal.live.Spans.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows a few keys from the moment when a fault lets their copies differ until they agree again.
 * Without a fault, copies differ for a moment after each write, which is no news.
 */
public final class Copies {
  private static final int MAX_SHOWN = 2;
  private static final int MAX_FOLLOWED = 3;

  private Map<String, KeyCopies> byKey = new LinkedHashMap<>();
  private final Deque<String> followed = new ArrayDeque<>(); // the latest first
  private final Set<String> differing = new LinkedHashSet<>(); // of the followed keys
  private final Set<String> conflicting = new LinkedHashSet<>(); // of the differing keys
  private final Map<String, Divergence> histories = new LinkedHashMap<>(); // of the followed keys
  final Spans<String> periods = new Spans<>(); // in which some followed key differed
  private long periodCount;
  private boolean wereMerged; // at the end of the last period
  private int told; // differences since the last fault began

  void onFault() {
    told = 0;
  }

  /** Takes new summaries, and returns the keys that have begun or ceased to differ. */
  List<KeyCopies> update(long at, List<NodeSummary> summaries, boolean isDisturbed) {
    compare(summaries);
    List<KeyCopies> news = new ArrayList<>();
    for (KeyCopies copies : byKey.values()) {
      if (!copies.differ && differing.remove(copies.key)) {
        conflicting.remove(copies.key);
        news.add(copies);
      } else if (copies.differ && isDisturbed && isWorthTelling(copies)) {
        follow(copies);
        news.add(copies);
      }
    }
    notePeriod(at, news);
    histories.keySet().retainAll(followed);
    followed.stream()
        .filter(byKey::containsKey)
        .forEach(
            key -> histories.computeIfAbsent(key, _ -> new Divergence()).add(at, byKey.get(key)));
    return news;
  }

  private void notePeriod(long at, List<KeyCopies> news) {
    boolean isOpen = !periods.isEmpty() && periods.last().to() == Spans.OPEN;
    if (differ() && !isOpen) {
      periods.add(new Span<>(at, Spans.OPEN, "differ"));
      periodCount++;
    } else if (!differ() && isOpen) {
      periods.replaceLast(periods.last().until(at));
      wereMerged = news.stream()
          .flatMap(it -> it.values.values().stream())
          .allMatch(NodeSummary.Value::isMerged);
    }
  }

  /** Says when the copies differed; empty if they never did. */
  Optional<String> differences() {
    if (periods.isEmpty()) {
      return Optional.empty();
    }
    String since = Moment.time(periods.last().from());
    if (differ()) {
      return Optional.of(
          "The copies have differed" + (periodCount > 1 ? " again" : "") + " since " + since);
    }
    return Optional.of("The copies differed "
        + (periodCount > 1 ? periodCount + " times, most recently " : "") + "from " + since + " to "
        + Moment.time(periods.last().to()) + (wereMerged ? ", and were then merged" : ""));
  }

  /** That of the {@link #latest} key. */
  Optional<Divergence> history() {
    return latest().map(copies -> histories.get(copies.key));
  }

  public List<String> followedKeys() {
    return List.copyOf(followed);
  }

  /** The key that has made the latest news; one that still differs comes first. */
  Optional<KeyCopies> latest() {
    return followed.stream()
        .map(byKey::get)
        .filter(Objects::nonNull)
        .min(Comparator.comparing(copies -> !copies.differ));
  }

  boolean differ() {
    return !differing.isEmpty();
  }

  /** The key of the latest news, and then those that the reporters have put first. */
  List<KeyCopies> shown() {
    return Stream.concat(latest().stream(), byKey.values().stream())
        .distinct()
        .limit(MAX_SHOWN)
        .toList();
  }

  /** A client that keeps writing new keys would fill the news, so only the first of these counts. */
  private boolean isWorthTelling(KeyCopies copies) {
    return copies.isConflict()
        ? told < MAX_FOLLOWED && !conflicting.contains(copies.key)
        : told == 0 && differing.isEmpty();
  }

  private void follow(KeyCopies copies) {
    told++;
    differing.add(copies.key);
    if (copies.isConflict()) {
      conflicting.add(copies.key);
    }
    followed.remove(copies.key);
    followed.addFirst(copies.key);
    if (followed.size() > MAX_FOLLOWED) {
      String oldest = followed.removeLast();
      differing.remove(oldest);
      conflicting.remove(oldest);
    }
  }

  /** Values may be large, so those that have not changed are not compared again. */
  private void compare(List<NodeSummary> summaries) {
    Map<String, Map<String, NodeSummary.Value>> found = new LinkedHashMap<>(); // by key and node
    for (NodeSummary summary : summaries) {
      summary
          .values()
          .forEach((key, value) ->
              found.computeIfAbsent(key, _ -> new LinkedHashMap<>()).put(summary.name(), value));
    }
    Map<String, KeyCopies> before = byKey;
    byKey = new LinkedHashMap<>();
    found.forEach((key, values) -> {
      KeyCopies old = before.get(key);
      byKey.put(key, old != null && old.values.equals(values) ? old : new KeyCopies(key, values));
    });
  }
}
