package dev.understudy.experiments.activeactive;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Shopper.Added;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cell of the table: what one strategy loses if the clock of one of three nodes is ahead.
 *
 * @param skew how far that clock is ahead
 * @param acknowledged the number of acknowledged writes
 * @param lost the number of them that are in no cart in the end
 * @param inOrder the number of lost writes that were not concurrent: their client had seen the
 *     write that won
 * @param broken the first seed with which the strategy lost more than it promises
 */
public record SkewCell(
    Strategy strategy,
    Duration skew,
    long acknowledged,
    long lost,
    long inOrder,
    Optional<Long> broken) {
  /** A cell without runs. */
  public SkewCell(Strategy strategy, Duration skew) {
    this(strategy, skew, 0, 0, 0, Optional.empty());
  }

  /** Applies a strategy, and remembers all versions. */
  private record Witness(ConflictStrategy rule, SortedMap<Dot, Version> history)
      implements ConflictStrategy {
    @Override
    public List<Version> keep(List<Version> versions) {
      versions.forEach(version -> history.put(version.dot(), version));
      return rule.keep(versions);
    }

    @Override
    public List<String> read(List<Version> versions) {
      return rule.read(versions);
    }

    /** True if this write lost to one that its client had seen. */
    boolean isInOrder(Added write) {
      return history.values().stream()
          .filter(version -> write.cart().equals(version.value()))
          .anyMatch(version -> history.values().stream()
              .filter(earlier -> earlier.key().equals(version.key()) && version.replaces(earlier))
              .anyMatch(earlier -> !rule.keep(List.of(earlier, version)).contains(version)));
    }
  }

  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");
  private static final int WRITES = 200;
  private static final int CARTS = 10;
  private static final Duration MAX_OFFSET = Duration.ofSeconds(10);

  /** Adds a run with this seed: at each node, a shopper adds items to random carts. */
  SkewCell play(long seed) {
    RandomStream random = new RandomStream(seed, "shopping");
    Witness witness = new Witness(strategy.rule(), new TreeMap<>());
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.keep(Keep.NOTHING);
      cluster.start(() -> new ActiveActiveNode(witness, MAX_OFFSET), NODES.toArray(String[]::new));
      cluster.skew(NODES.get(0), skew);
      List<Shopper> shoppers = NODES.stream()
          .map(node -> cluster.join("shopper-" + node, new Shopper()))
          .toList();
      for (int i = 0; i < WRITES; i++) {
        int who = random.nextInt(NODES.size());
        shoppers.get(who).add(NODES.get(who), "cart-" + random.nextInt(CARTS), "item-" + i);
        cluster.runFor(random.nextDuration(Duration.ofMillis(20), Duration.ofMillis(60)));
      }
      cluster.runFor(Duration.ofSeconds(1));
      return plus(seed, cluster, shoppers, witness);
    }
  }

  private SkewCell plus(long seed, Cluster cluster, List<Shopper> shoppers, Witness witness) {
    SortedSet<String> left = new TreeSet<>();
    cluster
        .state(NODES.get(0), State.class)
        .versions()
        .values()
        .forEach(
            versions -> witness.read(versions).forEach(cart -> left.addAll(Shopper.items(cart))));
    List<Added> added =
        shoppers.stream().flatMap(shopper -> shopper.state().added().stream()).toList();
    List<Added> gone = added.stream().filter(one -> !left.contains(one.item())).toList();
    return plus(
        seed,
        added.size(),
        gone.size(),
        gone.stream().filter(witness::isInOrder).count());
  }

  /** Adds the figures of a run with this seed. */
  public SkewCell plus(long seed, long moreAcknowledged, long moreLost, long moreInOrder) {
    boolean holds = holds(moreLost, moreInOrder);
    return new SkewCell(
        strategy,
        skew,
        acknowledged + moreAcknowledged,
        lost + moreLost,
        inOrder + moreInOrder,
        broken.or(() -> holds ? Optional.empty() : Optional.of(seed)));
  }

  /** The share of the acknowledged writes that were lost, from 0 to 100. */
  public double percentLost() {
    return acknowledged == 0 ? 0 : 100.0 * lost / acknowledged;
  }

  /**
   * Checks the promise of the strategy: none with a wall clock, and only concurrent losses with a
   * hybrid clock.
   */
  private boolean holds(long lost, long inOrder) {
    return switch (strategy) {
      case WALL_CLOCK -> true;
      case HYBRID_CLOCK -> inOrder == 0;
      case SIBLINGS, MERGE -> lost == 0;
    };
  }

  /** The writes that the strategy lost in spite of its promise, in words. */
  public Optional<String> violation() {
    return broken.map(seed -> (strategy == Strategy.HYBRID_CLOCK
            ? "C7 hybrid-clock lost " + inOrder + " writes to others that their clients had seen"
            : "C8 " + strategy.word() + " lost " + lost + " acknowledged writes")
        + ", with a clock " + skew.toMillis() + " ms ahead");
  }
}
