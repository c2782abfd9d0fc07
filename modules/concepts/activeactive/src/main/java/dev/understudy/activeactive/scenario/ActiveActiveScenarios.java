package dev.understudy.activeactive.scenario;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.ConflictStrategy.Merge;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.activeactive.ShardNode;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Stories about {@link ActiveActiveNode} and {@link ShardNode}. */
public final class ActiveActiveScenarios {
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");
  private static final Duration CONVERGED = Duration.ofSeconds(1);
  private static final Duration AHEAD = Duration.ofSeconds(5);
  private static final Duration MAX_OFFSET = Duration.ofSeconds(10);
  private static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine
  private static final String CART = "cart";

  private ActiveActiveScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        DesignWeakness.LOSS.shownBy(new Scenario(
            "cart-wall-clock",
            "Last writer wins, says the clock that is ahead: later items vanish from the cart",
            cluster -> oneClockAhead(cluster, LastWriterWins.BY_WALL_CLOCK, List.of("apples")))),
        new Scenario(
            "cart-hybrid-clock",
            "A hybrid clock is never behind what it has seen: the same items stay",
            cluster -> oneClockAhead(
                cluster,
                LastWriterWins.BY_HYBRID_CLOCK,
                List.of("apples", "bread", "cheese", "dates"))),
        new Scenario(
            "cart-siblings",
            "Two carts were filled during a partition: both are kept until a client merges them",
            ActiveActiveScenarios::siblings),
        DesignWeakness.DAMAGE.shownBy(new Scenario(
            "cart-item-returns",
            "A merge that unites two carts brings back what was removed from one of them",
            ActiveActiveScenarios::itemReturns)),
        DesignWeakness.OUTAGE.shownBy(new Scenario(
            "cart-shards",
            "Keys divided among primaries: no conflicts, but a node that fails takes its keys along",
            ActiveActiveScenarios::shards)));
  }

  private static Shopper start(Cluster cluster, Supplier<? extends Node> nodes) {
    cluster.start(nodes, NODES.toArray(String[]::new));
    return cluster.join("alice", new Shopper());
  }

  private static Shopper start(Cluster cluster, ConflictStrategy strategy) {
    return start(cluster, () -> new ActiveActiveNode(strategy, MAX_OFFSET));
  }

  /** The carts that a client reads in the end. */
  private static List<String> carts(Cluster cluster, ConflictStrategy strategy) {
    cluster.runUntil(
        () -> cluster.state("cyrene", State.class).versions().containsKey(CART), LIMIT);
    return strategy.read(cluster.state("cyrene", State.class).versions().get(CART));
  }

  /** Alice continues at another node, whose clock is correct. */
  private static Verdict oneClockAhead(
      Cluster cluster, ConflictStrategy strategy, List<String> expected) {
    Shopper alice = start(cluster, strategy);
    cluster.skew("athens", AHEAD);
    cluster.await(alice.add("athens", CART, "apples"));
    cluster.runFor(CONVERGED);
    for (String item : List.of("bread", "cheese", "dates")) {
      cluster.await(alice.add("byzantium", CART, item));
    }
    cluster.runFor(CONVERGED);
    int acknowledged = alice.state().added().size();
    List<String> carts = carts(cluster, strategy);
    return new Verdict(
        acknowledged == 4 && carts.equals(List.of(String.join(" ", expected))),
        acknowledged + " items were acknowledged, and the cart has: " + String.join(" ", carts));
  }

  private static Verdict siblings(Cluster cluster) {
    ConflictStrategy strategy = new Siblings();
    Shopper alice = start(cluster, strategy);
    Shopper bob = cluster.join("bob", new Shopper());
    cluster.partition("athens alice", "byzantium cyrene bob");
    cluster.await(alice.add("athens", CART, "apples"));
    cluster.await(bob.add("byzantium", CART, "bread"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    List<String> conflict = carts(cluster, strategy);
    cluster.await(bob.add("byzantium", CART, "cheese"));
    cluster.runFor(CONVERGED);
    List<String> resolved = carts(cluster, strategy);
    return new Verdict(
        conflict.equals(List.of("apples", "bread"))
            && resolved.equals(List.of("apples bread cheese")),
        "after the partition " + conflict + ", after bob's next write " + resolved);
  }

  private static Verdict itemReturns(Cluster cluster) {
    ConflictStrategy strategy = new Merge(Shopper::union);
    Shopper alice = start(cluster, strategy);
    Shopper bob = cluster.join("bob", new Shopper());
    cluster.await(alice.add("athens", CART, "apples"));
    cluster.await(alice.add("athens", CART, "bread"));
    cluster.runFor(CONVERGED);
    cluster.partition("athens alice", "byzantium cyrene bob");
    cluster.await(alice.remove("athens", CART, "apples"));
    cluster.await(bob.add("byzantium", CART, "cheese"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    List<String> carts = carts(cluster, strategy);
    return new Verdict(
        carts.equals(List.of("apples bread cheese")),
        "alice removed the apples while bob added cheese, and the cart has: "
            + String.join(" ", carts));
  }

  private static Verdict shards(Cluster cluster) {
    Shopper alice = start(cluster, ShardNode::new);
    List<String> keys = IntStream.range(0, 30).mapToObj(i -> CART + i).toList();
    long lost = keys.stream()
        .filter(key -> ShardNode.primaryOf(key, NODES).equals("cyrene"))
        .count();
    cluster.crash("cyrene");
    long during = filled(cluster, alice, keys);
    cluster.restart("cyrene");
    long after = filled(cluster, alice, keys);
    return new Verdict(
        lost > 0 && during == keys.size() - lost && after == keys.size(),
        "without cyrene " + during + " of " + keys.size() + " carts could be filled, with it "
            + after);
  }

  private static long filled(Cluster cluster, Shopper shopper, List<String> keys) {
    return keys.stream()
        .filter(key -> cluster.await(shopper.add(ShardNode.primaryOf(key, NODES), key, "apples")))
        .count();
  }
}
