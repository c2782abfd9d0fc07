package dev.understudy.suites.internal;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The story of a cart that alice at athens and bob at byzantium both fill during a partition. */
public final class LiveCart {
  private static final String KEY = "cart";
  private static final long PACE_MILLIS = 400;

  private final LiveStage stage;
  private final Cluster cluster;
  private final Client alice;
  private final Client bob;

  private LiveCart(LiveStage stage) {
    this.stage = stage;
    cluster = stage.cluster;
    alice = cluster.join("alice", new Client("athens"));
    bob = cluster.join("bob", new Client("byzantium"));
    stage.live().alarm("nodes differ", this::differ);
  }

  /** The story of an active-active design. */
  public static LiveStory story(Blueprint design) {
    return new LiveStory("Your cart", stage -> {
      design.start(stage.cluster, LiveStage.CITIES.toArray(String[]::new));
      stage.tell("The cart has your merge, and no leader.");
      new LiveCart(stage).play();
    });
  }

  private void play() {
    add(alice, "bear");
    awaitAgreement();
    tell("Alice adds a bear, and all three members get it.");

    cluster.partition("athens alice", "byzantium cyrene bob");
    tell("A partition cuts athens off, together with alice.");
    add(alice, "rabbit");
    tell("Alice adds a rabbit, and athens acknowledges it alone. Now the nodes differ.");
    add(bob, "kite");
    tell("Bob adds a kite at byzantium, and reads \"" + read(bob) + "\". He misses the rabbit.");

    cluster.heal();
    awaitAgreement();
    String hers = read(alice);
    String his = read(bob);
    InvariantBroken.unless(
        hers.equals(his) && List.of(hers.split(",")).containsAll(List.of("bear", "kite", "rabbit")),
        "after a partition every member has the same cart, with every item",
        "alice reads \"" + hers + "\", and bob reads \"" + his + "\"");
    tell("The partition heals. Your merge joins the two carts, and both read \"" + hers + "\".");
  }

  private void tell(String sentence) {
    stage.tell(sentence);
    stage.linger(PACE_MILLIS);
  }

  private void add(Client client, String toy) {
    stage.served(client.self() + " adds a " + toy, () -> client.append(KEY, toy + ","));
  }

  private String read(Client client) {
    return Objects.toString(
        stage.served(client.self() + " reads the cart", () -> client.get(KEY)), "");
  }

  private void awaitAgreement() {
    stage.await("all members know the same writes", () -> !differ());
  }

  private boolean differ() {
    Stream<?> known = LiveStage.CITIES.stream()
        .map(name -> cluster.state(name, ActiveActiveNode.State.class).known());
    return known.distinct().count() > 1;
  }
}
