package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import java.time.Duration;
import java.util.List;

/** What a cart must survive, in virtual time. */
record CartStories(OwnCluster yours) {
  private static final String KEY = "cart";
  private static final String KEEPS = "after a partition every member has every item, once";
  private static final String SERVES = "the cart serves every side of a partition";

  /** What the merge of {@link #obeysTheMerge} gives. */
  static final String MARK = "merged,";

  private static final List<String> CLIENTS = List.of("alice", "bob", "carol");
  private static final List<String> TOYS = List.of("rabbit", "kite", "drum");
  private static final Duration SETTLING = Duration.ofSeconds(3);

  Blueprint design() {
    return ShopStories.given(yours.cart(), "cart");
  }

  void keepsAllItems(Cluster cluster) {
    shopApart(cluster);
    for (String client : CLIENTS) {
      Outcome<String> read = cluster.await(cluster.client(client).get(KEY));
      InvariantBroken.unless(
          hasOnly(read, List.of("bear", "drum", "kite", "rabbit")),
          KEEPS,
          () -> "bear, rabbit, kite and drum were acknowledged, and " + client + " reads " + read,
          KEY);
    }
  }

  /** The merge of {@link #yours} must give {@link #MARK}. */
  void obeysTheMerge(Cluster cluster) {
    shopApart(cluster);
    Outcome<String> read = cluster.await(cluster.client("alice").get(KEY));
    InvariantBroken.unless(
        read.equals(Outcome.ok(MARK)),
        "your method merge resolves the cart's conflicts",
        "the test has replaced that method by one that gives \"" + MARK + "\", and alice reads "
            + read + ": give this::merge to the blueprint");
  }

  /** Each client has a member of its own, and adds a toy while the members are cut off. */
  private void shopApart(Cluster cluster) {
    design().start(cluster, ShopStories.THREE.toArray(String[]::new));
    cluster.runFor(SETTLING);
    add(cluster, cluster.client("dave"), "bear");
    cluster.runFor(SETTLING.dividedBy(3));
    cluster.partition("athens", "byzantium", "cyrene");
    for (int side = 0; side < CLIENTS.size(); side++) {
      Client client = cluster.join(CLIENTS.get(side), new Client(ShopStories.THREE.get(side)));
      add(cluster, client, TOYS.get(side));
    }
    cluster.heal();
    cluster.runFor(SETTLING);
  }

  private static void add(Cluster cluster, Client client, String toy) {
    Outcome<String> outcome = cluster.await(client.append(KEY, toy + ","));
    InvariantBroken.unless(
        outcome.isOk(),
        SERVES,
        () -> client.self() + " adds a " + toy + ", and that ends with " + outcome,
        toy);
  }

  private static boolean hasOnly(Outcome<String> read, List<String> sorted) {
    return itemsOf(read).stream().sorted().toList().equals(sorted);
  }

  private static List<String> itemsOf(Outcome<String> read) {
    return read instanceof Outcome.Ok<String> cart && cart.value() != null
        ? OwnFunctions.items(cart.value())
        : List.of();
  }
}
