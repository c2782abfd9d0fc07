package dev.understudy.crdt;

import java.util.Collections;
import java.util.Set;

/** A set that only grows. */
public record GSet(Set<String> elements) implements Crdt<GSet> {
  public static final GSet EMPTY = new GSet(Collections.emptySet());

  public GSet {
    elements = Table.of(elements);
  }

  /** Returns the delta of an addition. */
  public GSet add(String element) {
    return new GSet(Collections.singleton(element));
  }

  @Override
  public GSet merge(GSet other) {
    return new GSet(Table.union(elements, other.elements));
  }
}
