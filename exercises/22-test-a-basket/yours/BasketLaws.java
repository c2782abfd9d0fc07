import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.crdt.suite.BasketStep;
import dev.understudy.crdt.suite.ToyBasket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/**
 * Tests of the contract: an item is in a basket if it was added, and no replica that had seen this
 * addition has removed the item. The judge runs them on right and broken baskets.
 */
class BasketLaws {
  /** An example, for JUnit: you choose the input. */
  @Test
  void anAddedItemIsThere() {
    assertEquals(Set.of("bear"), ToyBasket.empty().add("athens", "bear").items());
  }

  // Step 1: add examples in which an item is removed.

  @Provide
  Arbitrary<List<BasketStep>> histories() {
    return BasketStep.histories();
  }

  /** A property, for jqwik: it tries many histories, and shrinks one that fails. */
  @Property(tries = 100)
  void mergingAnEmptyBasketChangesNothing(@ForAll("histories") List<BasketStep> steps) {
    ToyBasket basket = BasketStep.play(steps).getFirst();
    assertEquals(basket, basket.merge(ToyBasket.empty()));
  }

  // Step 2: add a property for each law. A merge is commutative, associative and idempotent.

  // Step 3: add a property that compares the baskets with a model of the contract.
}
