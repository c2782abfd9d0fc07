package dev.understudy.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Says what a target reaches around an index or a time that it lacks, and what to ask for. */
final class Ranges {
  private static final int MAX_LISTED = 12; // on each side of the goal

  /** Spans that overlap: the one that begins first, and the one that ends last. */
  private record Range(Span begin, Span end) {}

  private final boolean isIndex;
  private final List<Range> before;
  private final List<Range> after;

  Ranges(Goal goal, List<Span> spans) {
    this.isIndex = goal instanceof Goal.ToIndex;
    this.before = merged(spans.stream().filter(span -> span.isBefore(goal)).toList());
    this.after = merged(spans.stream().filter(span -> !span.isBefore(goal)).toList());
  }

  private long begin(Span span) {
    return isIndex ? span.first().lsn() : span.since().toEpochMilli();
  }

  private long end(Span span) {
    return isIndex ? span.last().lsn() : span.until().toEpochMilli();
  }

  private List<Range> merged(List<Span> spans) {
    Comparator<Span> byEnd =
        Comparator.comparingLong(this::end).thenComparing(isIndex ? Span.NEWEST : Span.FULLEST);
    List<Range> ranges = new ArrayList<>();
    for (Span span : spans.stream()
        .sorted(Comparator.comparingLong(this::begin).thenComparing(Span.NEWEST))
        .toList()) {
      Range open = ranges.isEmpty() ? null : ranges.getLast();
      if (open == null || begin(span) > end(open.end())) {
        ranges.add(new Range(span, span));
      } else if (byEnd.compare(span, open.end()) > 0) {
        ranges.set(ranges.size() - 1, new Range(open.begin(), span));
      }
    }
    return ranges;
  }

  @Override
  public String toString() {
    if (before.isEmpty() && after.isEmpty()) {
      return "these backups reach nothing, since no whole chain is left";
    }
    int hiddenBefore = Math.max(0, before.size() - MAX_LISTED);
    int hiddenAfter = Math.max(0, after.size() - MAX_LISTED);
    List<String> parts = new ArrayList<>();
    if (hiddenBefore > 0) {
      parts.add(hiddenBefore + " earlier ranges");
    }
    before.stream().skip(hiddenBefore).map(this::describe).forEach(parts::add);
    after.stream().limit(MAX_LISTED).map(this::describe).forEach(parts::add);
    if (hiddenAfter > 0) {
      parts.add(hiddenAfter + " later ranges");
    }
    return "these backups reach " + String.join("; ", parts) + "." + earlier() + later();
  }

  private String describe(Range range) {
    String first = at(range.begin().first(), range.begin().since());
    String last = at(range.end().last(), range.end().until());
    return first.equals(last) ? first : "from " + first + " to " + last;
  }

  private String at(Point commit, Instant time) {
    return isIndex || time.equals(commit.time())
        ? commit.toString()
        : commit + " (the state at " + time + ")";
  }

  private String earlier() {
    if (before.isEmpty()) {
      return "";
    }
    Span span = before.getLast().end();
    String link = isIndex && span.last().equals(span.link().manifest().to())
        ? "toLink(\"" + span.link().id() + "\"), "
        : "";
    return " The nearest earlier point is %s: ask for it with %s%s."
        .formatted(span.last(), link, request(span.last().lsn(), span.until()));
  }

  private String later() {
    if (after.isEmpty()) {
      return "";
    }
    Span span = after.getFirst().begin();
    return " For the nearest later point, ask with %s."
        .formatted(request(span.first().lsn(), span.since()));
  }

  private String request(long lsn, Instant time) {
    return isIndex
        ? String.format(Locale.ROOT, "toIndex(%d) or --to-index %d", lsn, lsn)
        : "the time " + time; // a vault, a Restore and the command each take it in their own way
  }
}
