package dev.understudy.crdt.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.GCounter;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.TombstoneNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Stories about values that several replicas change at the same time. */
public final class CrdtScenarios {
  private static final Duration A_WHILE = Duration.ofSeconds(2);
  private static final Duration LIMIT = Duration.ofMinutes(1); // for a busy machine
  private static final String[] TWO = {"athens", "byzantium"};
  private static final String[] FIVE = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};

  private CrdtScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        new Scenario(
            "shared-basket",
            "Two replicas of a basket are changed during a partition, and both changes survive",
            CrdtScenarios::basket),
        DesignWeakness.LOSS.shownBy(new Scenario(
            "shared-basket-last-writer-wins",
            "The same basket as one value with a timestamp: an item that was added is lost",
            CrdtScenarios::lastWriterWins)),
        new Scenario(
            "everyone-plays",
            "Five children play with one stuffed animal at once, and no hug is forgotten",
            CrdtScenarios::everyonePlays),
        new Scenario(
            "late-replica",
            "A tombstone stays until the last replica has seen the removal, and is dropped then",
            CrdtScenarios::lateReplica));
  }

  /** Starts nodes, and returns them by name. */
  private static <N extends Node> SortedMap<String, N> start(
      Cluster cluster, Supplier<N> nodes, String... names) {
    SortedMap<String, N> started = new TreeMap<>();
    cluster.startEach(
        name -> {
          started.put(name, nodes.get());
          return started.get(name);
        },
        names);
    return started;
  }

  /** Runs for a while, and further if the replicas still differ. */
  private static void converge(Cluster cluster, Class<? extends Record> type) {
    cluster.runFor(A_WHILE);
    List<String> names = cluster.members();
    cluster.waitFor(
        () -> names.stream().map(name -> cluster.state(name, type)).distinct().count() == 1, LIMIT);
  }

  private static Verdict basket(Cluster cluster) {
    var nodes = start(cluster, () -> new CrdtNode<>(OrSet.EMPTY), TWO);
    var athens = nodes.get("athens");
    var byzantium = nodes.get("byzantium");
    cluster.await(athens.update((basket, replica) -> basket.add(replica, "milk")));
    cluster.await(athens.update((basket, replica) -> basket.add(replica, "bread")));
    converge(cluster, OrSet.class);
    cluster.partition("athens", "byzantium");
    cluster.await(athens.update((basket, replica) -> basket.add(replica, "eggs")));
    cluster.await(byzantium.update((basket, replica) -> basket.remove("milk")));
    cluster.await(byzantium.update((basket, replica) -> basket.add(replica, "jam")));
    cluster.heal();
    converge(cluster, OrSet.class);
    Set<String> left = cluster.state("athens", OrSet.class).elements();
    Set<String> right = cluster.state("byzantium", OrSet.class).elements();
    return new Verdict(
        left.equals(right) && left.equals(new TreeSet<>(List.of("bread", "eggs", "jam"))),
        "athens added eggs, byzantium removed milk and added jam; athens has " + left
            + ", byzantium has " + right);
  }

  private static Verdict lastWriterWins(Cluster cluster) {
    var nodes = start(cluster, () -> new CrdtNode<>(LwwRegister.EMPTY), TWO);
    cluster.partition("athens", "byzantium");
    cluster.await(nodes.get("athens").update((basket, r) -> basket.write(r, 1, "milk, eggs")));
    cluster.await(nodes.get("byzantium").update((basket, r) -> basket.write(r, 2, "milk, jam")));
    cluster.heal();
    converge(cluster, LwwRegister.class);
    String left = cluster.state("athens", LwwRegister.class).value();
    String right = cluster.state("byzantium", LwwRegister.class).value();
    return new Verdict(
        left.equals("milk, jam") && right.equals(left),
        "athens wrote [milk, eggs], byzantium a moment later [milk, jam]; both have [" + left
            + "], and the eggs are lost");
  }

  private static Verdict everyonePlays(Cluster cluster) {
    var nodes = start(cluster, () -> new CrdtNode<>(GCounter.ZERO), FIVE);
    int hugs = 10;
    for (String child : FIVE) {
      cluster.isolate(child);
    }
    for (int hug = 0; hug < hugs; hug++) {
      nodes
          .values()
          .forEach(node ->
              cluster.await(node.update((counter, replica) -> counter.increment(replica, 1))));
    }
    long alone = cluster.state("athens", GCounter.class).value();
    cluster.heal();
    converge(cluster, GCounter.class);
    boolean isComplete = cluster.members().stream()
        .allMatch(
            child -> cluster.state(child, GCounter.class).value() == (long) hugs * FIVE.length);
    return new Verdict(
        alone == hugs && isComplete,
        "each replica counted " + alone + " hugs alone; together again, all count "
            + cluster.state("athens", GCounter.class).value());
  }

  private static Verdict lateReplica(Cluster cluster) {
    var nodes = start(cluster, TombstoneNode::new, "athens", "byzantium", "cyrene");
    cluster.await(nodes.get("athens").add("order-1"));
    cluster.runFor(A_WHILE);
    cluster.isolate("cyrene");
    cluster.await(nodes.get("athens").remove("order-1"));
    cluster.runFor(Duration.ofMinutes(1));
    int kept = tombstones(cluster);
    cluster.heal();
    cluster.runFor(A_WHILE);
    boolean hasReturned = cluster.members().stream()
        .anyMatch(
            node -> !cluster.state(node, TombstoneNode.State.class).elements().isEmpty());
    return new Verdict(
        kept == 2 && tombstones(cluster) == 0 && !hasReturned,
        "cyrene was away for a minute, and " + kept + " replicas kept the tombstone; then "
            + tombstones(cluster) + " do, and the order has "
            + (hasReturned ? "returned" : "not returned"));
  }

  private static int tombstones(Cluster cluster) {
    return cluster.members().stream()
        .mapToInt(node -> cluster
            .state(node, TombstoneNode.State.class)
            .tombstones()
            .elements()
            .size())
        .sum();
  }
}
