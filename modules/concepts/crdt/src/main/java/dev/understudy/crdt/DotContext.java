package dev.understudy.crdt;

import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * All changes that a value includes, even if later changes have undone them.
 *
 * @param vector of each replica, the number up to which all changes are included
 * @param detached changes after a gap, which exist while earlier deltas are missing
 */
public record DotContext(Map<String, Long> vector, Set<Dot> detached) {
  public static final DotContext EMPTY =
      new DotContext(Collections.emptyMap(), Collections.emptySet());

  public DotContext {
    vector = Table.of(vector);
    detached = Table.of(detached);
  }

  static DotContext of(Set<Dot> dots) {
    return EMPTY.merge(new DotContext(Collections.emptyMap(), dots));
  }

  boolean contains(Dot dot) {
    return dot.number() <= last(vector, dot) || detached.contains(dot);
  }

  boolean containsAll(DotContext other) {
    return merge(other).equals(this);
  }

  /** Returns the dot for the replica's next change. */
  Dot next(String replica) {
    return new Dot(replica, vector.getOrDefault(replica, 0L) + 1);
  }

  DotContext merge(DotContext other) {
    Map<String, Long> merged = Table.union(vector, other.vector, Math::max);
    Set<Dot> rest = Table.union(detached, other.detached);
    Dot dot = Table.after(rest, null);
    while (dot != null) {
      if (dot.number() - 1 > last(merged, dot)) { // a gap: this replica's later dots stay detached
        dot = Table.after(rest, new Dot(dot.replica(), Long.MAX_VALUE));
      } else {
        merged =
            Table.union(merged, Collections.singletonMap(dot.replica(), dot.number()), Math::max);
        rest = Table.without(rest, dot);
        dot = Table.after(rest, dot);
      }
    }
    return new DotContext(merged, rest);
  }

  private static long last(Map<String, Long> vector, Dot dot) {
    return vector.getOrDefault(dot.replica(), 0L);
  }
}
