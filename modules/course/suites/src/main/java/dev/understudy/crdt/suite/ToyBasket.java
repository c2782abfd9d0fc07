package dev.understudy.crdt.suite;

import dev.understudy.crdt.OrSet;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The immutable basket that a learner tests. Its contract: an item is in it if it was added, and no
 * replica that had seen this addition has removed the item.
 *
 * <p>Right and broken baskets share this class, so a test can tell them apart only by their items.
 */
public final class ToyBasket {
  /** The state of a basket, which only meets states of its own design. */
  interface Design {
    Design add(String replica, String item);

    Design remove(String item);

    Design merge(Design other);

    Set<String> items();
  }

  static final Design OR_SET = new OfOrSet(OrSet.EMPTY);

  /** JUnit stands between the judge and the tests, so no parameter can carry it. */
  private static volatile Design candidate = OR_SET;

  private final Design state;

  private ToyBasket(Design state) {
    this.state = state;
  }

  /** An empty basket of the kind that the judge has chosen. Without a judge it is a right one. */
  public static ToyBasket empty() {
    return new ToyBasket(candidate);
  }

  /** Runs tests, one caller at a time, while {@link #empty} has this state. */
  static synchronized <T> T testing(Design empty, Supplier<T> tests) {
    candidate = empty;
    try {
      return tests.get();
    } finally {
      candidate = OR_SET;
    }
  }

  /**
   * This basket with a new addition of the item, even if it has the item already.
   *
   * @param replica who adds it; this basket must have seen all earlier additions of that replica
   */
  public ToyBasket add(String replica, String item) {
    return new ToyBasket(state.add(replica, item));
  }

  /** This basket without all additions of the item that it has seen. */
  public ToyBasket remove(String item) {
    return new ToyBasket(state.remove(item));
  }

  /** A basket that has seen the additions and removals of both. */
  public ToyBasket merge(ToyBasket other) {
    return new ToyBasket(state.merge(other.state));
  }

  /** The items, sorted. */
  public Set<String> items() {
    return Collections.unmodifiableSet(new TreeSet<>(state.items()));
  }

  /** Compares only the items. Equal baskets may have seen different additions and removals. */
  @Override
  public boolean equals(Object other) {
    return other instanceof ToyBasket basket && items().equals(basket.items());
  }

  @Override
  public int hashCode() {
    return items().hashCode();
  }

  @Override
  public String toString() {
    return items().toString();
  }

  private record OfOrSet(OrSet set) implements Design {
    @Override
    public Design add(String replica, String item) {
      return new OfOrSet(set.merge(set.add(replica, item)));
    }

    @Override
    public Design remove(String item) {
      return new OfOrSet(set.merge(set.remove(item)));
    }

    @Override
    public Design merge(Design other) {
      return new OfOrSet(set.merge(((OfOrSet) other).set));
    }

    @Override
    public Set<String> items() {
      return set.elements();
    }
  }
}
