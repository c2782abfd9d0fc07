package dev.understudy.cluster.live;

import dev.understudy.cluster.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;

/**
 * The length of a log, and where its latest terms begin. That is enough to compare two logs, because
 * they are equal up to any index at which they have the same term (Raft §5.3).
 *
 * @param runs the latest first. Entries without a term have the term 0
 */
public record LogShape(long length, List<Run> runs) {
  static final int MAX_RUNS = 16;

  /** The entries of one term: those after one index, up to and including another. */
  public record Run(long after, long last, long term) {}

  /** Reads a few of the entries after {@code start}. Their terms must not fall. */
  public static LogShape of(long start, long length, LongUnaryOperator termAt) {
    List<Run> runs = new ArrayList<>();
    long last = length;
    while (last > start && runs.size() < MAX_RUNS) {
      Run run = runUpTo(last, start, termAt);
      runs.add(run);
      last = run.after();
    }
    return new LogShape(length, List.copyOf(runs));
  }

  /** Reads the terms of a few entries. */
  public static <E extends Record> LogShape of(Log<E> log, ToLongFunction<? super E> termOf) {
    return of(log.start(), log.lastIndex(), index -> termOf.applyAsLong(log.get(index)));
  }

  public long lastTerm() {
    return runs.isEmpty() ? 0 : runs.get(0).term();
  }

  /** How many entries precede the first one that is known to differ, or the end of either log. */
  public long sharedWith(LogShape other) {
    long shared = Math.min(length, other.length);
    for (Run mine : runs) {
      for (Run theirs : other.runs) {
        long after = Math.max(mine.after(), theirs.after());
        boolean overlap = after < Math.min(mine.last(), theirs.last());
        if (overlap && mine.term() != theirs.term()) {
          shared = Math.min(shared, after);
        }
      }
    }
    return shared;
  }

  /** A binary search for the entry before the run. */
  private static Run runUpTo(long last, long start, LongUnaryOperator termAt) {
    long term = termAt.applyAsLong(last);
    long outside = start;
    long inside = last;
    while (inside - outside > 1) {
      long middle = (outside + inside) / 2;
      if (termAt.applyAsLong(middle) == term) {
        inside = middle;
      } else {
        outside = middle;
      }
    }
    return new Run(outside, last, term);
  }
}
