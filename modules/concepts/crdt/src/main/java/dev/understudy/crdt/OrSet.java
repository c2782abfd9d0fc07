package dev.understudy.crdt;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An observed-remove set: a removal affects only the additions that its replica has seen, so a
 * concurrent addition wins.
 *
 * <p>There are no tombstones (Bieniusa et al., 2012): an addition that is in the context but not in
 * the set was removed.
 *
 * @param additions for each element, the additions that were not removed
 * @param context all changes that this set includes
 */
public record OrSet(Map<String, Set<Dot>> additions, DotContext context) implements Crdt<OrSet> {
  public static final OrSet EMPTY = new OrSet(Collections.emptyMap(), DotContext.EMPTY);

  private static final Set<Dot> NONE = DotContext.EMPTY.detached();

  public OrSet {
    additions = DottedTable.of(additions, dots -> dots);
  }

  public Set<String> elements() {
    return additions.keySet();
  }

  /** Returns the delta of an addition, which replaces earlier ones of the same element. */
  public OrSet add(String replica, String element) {
    Set<Dot> dots = Table.of(Collections.singleton(context.next(replica)));
    return new OrSet(
        Collections.singletonMap(element, dots),
        DotContext.of(Table.union(dots, additionsOf(element))));
  }

  /** Returns the delta of a removal. */
  public OrSet remove(String element) {
    return new OrSet(Collections.emptyMap(), DotContext.of(additionsOf(element)));
  }

  @Override
  public OrSet clear() {
    Set<Dot> all = new TreeSet<>();
    additions.values().forEach(all::addAll);
    return new OrSet(Collections.emptyMap(), DotContext.of(all));
  }

  @Override
  public OrSet merge(OrSet other) {
    return new OrSet(
        DottedTable.merge(
            additions,
            other.additions,
            other.context,
            NONE,
            (here, there) -> mergeDots(here, there, other.context)),
        context.merge(other.context));
  }

  /** Keeps an addition if both sets have it, or if the one without it has not seen it yet. */
  private Set<Dot> mergeDots(Set<Dot> here, Set<Dot> there, DotContext seenThere) {
    if (here.equals(there)) {
      return here;
    }
    Set<Dot> merged = new TreeSet<>();
    for (Dot dot : here) {
      if (there.contains(dot) || !seenThere.contains(dot)) {
        merged.add(dot);
      }
    }
    for (Dot dot : there) {
      if (here.contains(dot) || !context.contains(dot)) {
        merged.add(dot);
      }
    }
    return merged.isEmpty() ? null : Table.of(merged); // without additions, the element is removed
  }

  private Set<Dot> additionsOf(String element) {
    return additions.getOrDefault(element, NONE);
  }
}
