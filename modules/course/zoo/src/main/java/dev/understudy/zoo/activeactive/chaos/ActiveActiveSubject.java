package dev.understudy.zoo.activeactive.chaos;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Three shoppers, each of whom may use any node.
 *
 * @param nodes creates nodes, of which is expected what the strategy promises
 */
public record ActiveActiveSubject(String name, Strategy strategy, Supplier<? extends Node> nodes)
    implements Subject {
  /** How far ahead a time may be; no fault sets a clock further ahead than that. */
  public static final Duration MAX_OFFSET = Duration.ofHours(1);

  static final String ACKNOWLEDGED = "a write is acknowledged";
  static final String LOST = "an acknowledged write is lost";
  static final String SIBLINGS = "a key has siblings";

  private static final List<String> SHOPPERS = List.of("alice", "bob", "carol");
  private static final int MANY = 60; // divisible by each number of nodes

  /** A shopper reads a cart at one node and writes it at another; nodes are given by their index. */
  public record Act(String shopper, int from, int to, String key) {}

  /** The subjects of this module, one for each strategy. */
  public static List<Subject> all() {
    return Stream.of(Strategy.values())
        .map(strategy -> (Subject) new ActiveActiveSubject(strategy))
        .toList();
  }

  /** Our own node with this strategy. */
  public ActiveActiveSubject(Strategy strategy) {
    this(
        "active-active-" + strategy.word(),
        strategy,
        () -> new ActiveActiveNode(strategy.rule(), MAX_OFFSET));
  }

  @Override
  public List<Integer> sizes() {
    return List.of(2, 3, 5);
  }

  @Override
  public List<String> bystanders() {
    return SHOPPERS;
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(ActiveActiveMessage.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic().without(BitRot.class, "a rotten last record is cut as a torn one");
  }

  @Override
  public Class<?> acts() {
    return Act.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    int from = random.nextInt(MANY);
    int to = random.chance(0.8) ? from : random.nextInt(MANY);
    return new Act(random.pick(SHOPPERS), from, to, random.pick(List.of("x", "y", "z")));
  }

  @Override
  public String words(Record act) {
    Act drawn = (Act) act;
    return drawn.shopper() + " adds an item to cart " + drawn.key();
  }

  @Override
  public List<String> hopes() {
    return switch (strategy) {
      case WALL_CLOCK, HYBRID_CLOCK -> List.of(ACKNOWLEDGED, LOST);
      case SIBLINGS, MERGE -> List.of(ACKNOWLEDGED, SIBLINGS);
    };
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    cluster.start(nodes, names.toArray(String[]::new));
    return new ActiveActivePlay(cluster, names, SHOPPERS, strategy, sometimes);
  }
}
