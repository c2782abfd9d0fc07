package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.sim.RandomStream;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.StringLength;

/** What a strategy has to be, or replicas would not converge. */
class StrategyLawsTest {
  @Property
  @Label("C5 What is kept depends neither on the order of versions nor on their grouping")
  void isConsistent(@ForAll Strategy strategy, @ForAll long seed) {
    ConflictStrategy rule = strategy.rule();
    List<Version> versions = versions(new RandomStream(seed, "versions"));
    List<Version> left = rule.keep(versions.subList(0, 4));
    List<Version> right = rule.keep(versions.subList(2, 6));
    List<Version> both = new ArrayList<>(right);
    left.stream().filter(one -> !right.contains(one)).forEach(both::add);
    assertThat(rule.keep(both)).isEqualTo(rule.keep(versions));
    assertThat(rule.keep(left)).isEqualTo(left);
  }

  @Property
  @Label("C7 Siblings and merge never prefer a version to one that replaces it")
  void keepsTheEffect(@ForAll long seed) {
    List<Version> versions = versions(new RandomStream(seed, "versions"));
    for (Strategy strategy : List.of(Strategy.SIBLINGS, Strategy.MERGE)) {
      assertThat(strategy.rule().keep(versions))
          .isNotEmpty()
          .allMatch(kept -> versions.stream().noneMatch(other -> other.replaces(kept)));
    }
  }

  @Property
  @Label("Merging carts is commutative, associative and idempotent")
  void union(
      @ForAll @AlphaChars @StringLength(min = 1, max = 3) String a,
      @ForAll @AlphaChars @StringLength(min = 1, max = 3) String b,
      @ForAll @AlphaChars @StringLength(min = 1, max = 3) String c) {
    assertThat(Shopper.union(a, b)).isEqualTo(Shopper.union(b, a));
    assertThat(Shopper.union(Shopper.union(a, b), c))
        .isEqualTo(Shopper.union(a, Shopper.union(b, c)));
    assertThat(Shopper.union(a, a)).isEqualTo(a);
  }

  /** Six versions in random order; times are often equal, and each has seen some of the earlier ones. */
  private static List<Version> versions(RandomStream random) {
    List<Version> versions = new ArrayList<>();
    for (int i = 1; i <= 6; i++) {
      VersionVector seen = VersionVector.EMPTY;
      for (Version earlier : versions) {
        seen = random.nextBoolean() ? seen : seen.merge(earlier.seen()).with(earlier.dot());
      }
      Dot dot = new Dot("replica" + i, 1);
      HybridTime time = new HybridTime(random.nextInt(3), random.nextInt(2));
      versions.add(
          random.nextInt(versions.size() + 1),
          new Version("x", "value" + i, dot, seen, random.nextInt(3), time));
    }
    return versions;
  }
}
