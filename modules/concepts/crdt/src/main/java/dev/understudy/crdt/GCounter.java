package dev.understudy.crdt;

import java.util.Collections;
import java.util.Map;

/** A counter that only grows. Each replica counts its own increments, and so knows them best. */
public record GCounter(Map<String, Long> counts) implements Crdt<GCounter> {
  public static final GCounter ZERO = new GCounter(Collections.emptyMap());

  public GCounter {
    counts = Table.of(counts);
  }

  /** The sum of all increments. Throws an {@link ArithmeticException} if it overflows a long. */
  public long value() {
    return Counts.exact(Counts.sum(counts));
  }

  /** Returns the delta of an increment by an amount that is not negative. */
  public GCounter increment(String replica, long amount) {
    Counts.checkName(replica);
    if (amount < 0) {
      throw new IllegalArgumentException("a GCounter cannot grow by " + amount);
    }
    return new GCounter(
        Collections.singletonMap(replica, Math.addExact(counts.getOrDefault(replica, 0L), amount)));
  }

  @Override
  public GCounter merge(GCounter other) {
    return new GCounter(Table.union(counts, other.counts, Math::max));
  }

  /** For a map that removes this counter. No count falls: the delta adds counts that are subtracted. */
  @Override
  public GCounter clear() {
    return new GCounter(Counts.cleared(counts));
  }
}
