package dev.understudy.display.internal.live;

import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.markup.Text;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The notices on one row of a {@link Story}. Those that follow each other closely share a mark. */
final class Marks {
  private static final long MAX_GAP = FoldedAxis.SECOND / 2;

  final Spans<String> spans = new Spans<>();
  private final Map<Notice.Kind, Long> counts = new LinkedHashMap<>();
  private final Map<Notice.Kind, Notice> latest = new LinkedHashMap<>();

  static String word(Notice.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  void add(long at, Notice notice) {
    counts.merge(notice.kind(), 1L, Long::sum);
    latest.put(notice.kind(), notice);
    String label = notice.node().isEmpty() ? notice.text() : word(notice.kind());
    if (!spans.isEmpty()
        && spans.last().state().equals(label)
        && at - spans.last().to() < MAX_GAP) {
      spans.replaceLast(spans.last().until(at));
    } else {
      spans.add(new Span<>(at, at, label));
    }
  }

  /** Such as "3 refused"; "" if no write was refused or overwritten. */
  String writes() {
    return Stream.of(Notice.Kind.OVERWRITTEN, Notice.Kind.REFUSED)
        .filter(counts::containsKey)
        .map(kind -> Text.number((double) counts.get(kind)) + " " + word(kind))
        .collect(Collectors.joining(", "));
  }

  Optional<Notice> latest(Notice.Kind kind) {
    return Optional.ofNullable(latest.get(kind));
  }
}
