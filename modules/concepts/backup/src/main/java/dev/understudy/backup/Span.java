package dev.understudy.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;

/**
 * A stretch of a link in which every commit and every millisecond can be restored.
 *
 * @param first the last commit at the time {@code since}
 * @param last the last commit at the time {@code until}
 * @param isForkedAtEnd true if another history continued after {@code last}
 */
record Span(
    Link link, Point first, Instant since, Point last, Instant until, boolean isForkedAtEnd) {
  static final Comparator<Span> NEWEST =
      Comparator.comparingLong(span -> FileNames.number(span.link().id()));

  /** Of spans that end in one millisecond, a forked one may lack the last commits of it. */
  static final Comparator<Span> FULLEST = Comparator.comparingLong(
          (Span span) -> span.isForkedAtEnd() ? span.last().lsn() : Long.MAX_VALUE)
      .thenComparing(NEWEST);

  /** Of spans that contain a time, one with a later commit proves that it lacks none. */
  static Comparator<Span> bestAt(Goal.ToTime goal) {
    return Comparator.comparing((Span span) -> span.last().time().isAfter(millisecondOf(goal)))
        .thenComparing(FULLEST);
  }

  /** All that a link may reach, according to its manifest. */
  static Span of(Link link) {
    Point from = link.manifest().from();
    return new Span(link, from, from.time(), link.manifest().to(), Sightings.madeAt(link), false);
  }

  /** True if it ends before a goal, which is an index or a time. */
  boolean isBefore(Goal goal) {
    return goal instanceof Goal.ToIndex(long lsn)
        ? last.lsn() < lsn
        : until.isBefore(millisecondOf(goal));
  }

  /** True if it begins after a goal, which is an index or a time. */
  boolean isAfter(Goal goal) {
    boolean isFirstInParent =
        link.manifest().kind() != Kind.FULL && first.equals(link.manifest().from());
    return goal instanceof Goal.ToIndex(long lsn)
        ? first.lsn() + (isFirstInParent ? 1 : 0) > lsn
        : since.isAfter(millisecondOf(goal));
  }

  boolean contains(Goal goal) {
    return !isBefore(goal) && !isAfter(goal);
  }

  private static Instant millisecondOf(Goal goal) {
    return ((Goal.ToTime) goal).time().truncatedTo(ChronoUnit.MILLIS);
  }
}
