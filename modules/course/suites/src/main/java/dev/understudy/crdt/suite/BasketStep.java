package dev.understudy.crdt.suite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

/**
 * One step in a history of three replicas, each with a {@link ToyBasket}.
 *
 * @param at the replica that takes the step: 0, 1 or 2
 * @param item what it adds or removes; a merge ignores it
 * @param from the replica whose basket it merges into its own; the other kinds ignore it
 */
public record BasketStep(Kind kind, int at, String item, int from) {
  private static final int REPLICAS = 3;
  private static final int MAX_STEPS = 40;

  /** What a replica does. */
  public enum Kind {
    ADD,
    REMOVE,
    MERGE
  }

  /** Histories of up to 40 steps. They have only two items, so that steps often conflict. */
  public static Arbitrary<List<BasketStep>> histories() {
    Arbitrary<Integer> replica = Arbitraries.of(0, 1, 2);
    Arbitrary<String> item = Arbitraries.of("bear", "kite");
    return Combinators.combine(Arbitraries.of(Kind.class), replica, item, replica)
        .as(BasketStep::new)
        .list()
        .ofMaxSize(MAX_STEPS)
        .withSizeDistribution(RandomDistribution.uniform());
  }

  /** The baskets of the replicas "r0", "r1" and "r2" after these steps. They begin empty. */
  public static List<ToyBasket> play(List<BasketStep> steps) {
    List<ToyBasket> baskets = Collections.nCopies(REPLICAS, ToyBasket.empty());
    for (BasketStep step : steps) {
      baskets = step.applyTo(baskets);
    }
    return baskets;
  }

  /** The three baskets after this step. */
  public List<ToyBasket> applyTo(List<ToyBasket> baskets) {
    ToyBasket changed = switch (kind) {
      case ADD -> baskets.get(at).add("r" + at, item);
      case REMOVE -> baskets.get(at).remove(item);
      case MERGE -> baskets.get(at).merge(baskets.get(from));
    };
    List<ToyBasket> after = new ArrayList<>(baskets);
    after.set(at, changed);
    return List.copyOf(after);
  }

  @Override
  public String toString() {
    return switch (kind) {
      case ADD -> "r" + at + " adds " + item;
      case REMOVE -> "r" + at + " removes " + item;
      case MERGE -> "r" + at + " merges r" + from;
    };
  }
}
