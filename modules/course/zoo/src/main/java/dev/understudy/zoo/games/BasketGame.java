package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.crdt.Crdt;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.OrSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shopping basket on two replicas. An addition is lost if neither shows the item, and nobody removed it.
 *
 * @param <S> the CRDT that holds the basket
 */
public record BasketGame<S extends Record & Crdt<S>>(
    String name, String design, S empty, Function<S, Set<String>> items, Change<S> change)
    implements Game {
  /** A shopper adds or removes an item at one replica. */
  public record Shop(String node, boolean adds, String item) {}

  /** Turns what a shopper does into a delta of the CRDT. */
  @FunctionalInterface
  public interface Change<S> {
    /** Returns the delta. */
    S of(S basket, String replica, Shop shop);
  }

  /** The basket as a set that merges, and as one value that is replaced. */
  public static List<Game> all() {
    return List.of(
        new BasketGame<>(
            "basket",
            "OR-set",
            OrSet.EMPTY,
            OrSet::elements,
            (set, replica, shop) ->
                shop.adds() ? set.add(replica, shop.item()) : set.remove(shop.item())),
        new BasketGame<>(
            "basket-register",
            "one register",
            LwwRegister.EMPTY,
            BasketGame::itemsIn,
            BasketGame::rewrite));
  }

  @Override
  public Label label() {
    return new Label(
        "Shopping basket",
        design,
        "Both replicas accept changes, and merge what they hear. Shop with the buttons.");
  }

  @Override
  public List<Integer> sizes() {
    return List.of(2);
  }

  @Override
  public List<Record> buttons() {
    return names().stream()
        .limit(2)
        .<Record>flatMap(node -> Stream.of(
            new Shop(node, true, "milk"),
            new Shop(node, true, "tea"),
            new Shop(node, false, "milk")))
        .toList();
  }

  @Override
  public String words(Record act) {
    Shop shop = (Shop) act;
    return (shop.adds() ? "add " : "remove ") + shop.item() + " at " + shop.node();
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    Map<String, CrdtNode<S>> replicas = new TreeMap<>(); // the latest incarnation of each
    Map<String, Integer> wanted = new TreeMap<>(); // the write that added each item
    cluster.startEach(
        node -> replicas.compute(node, (same, old) -> new CrdtNode<>(empty)),
        nodes.toArray(String[]::new));
    Function<String, Set<String>> basket =
        node -> items.apply(replicas.get(node).state());
    nodes.forEach(node -> match.describe(node, () -> basket.apply(node).toString()));
    match.onAct(act -> {
      Shop shop = (Shop) act;
      int write = match.ledger().begin();
      replicas
          .get(shop.node())
          .update((value, replica) -> change.of(value, replica, shop))
          .onSuccess(done -> {
            match.ledger().acknowledge(write);
            wanted.compute(shop.item(), (item, earlier) -> shop.adds() ? write : null);
          });
      if (!shop.adds()) {
        wanted.remove(shop.item()); // a removal may take effect without being acknowledged
      }
    });
    match.promise(() -> {
      Map<String, Integer> gone = new TreeMap<>(wanted);
      nodes.forEach(node -> gone.keySet()
          .removeIf(item -> !cluster.isRunning(node) || basket.apply(node).contains(item)));
      gone.values().forEach(match.ledger()::lose);
      InvariantBroken.unless(
          gone.isEmpty(),
          "an item stays until somebody removes it",
          () -> "the basket has lost " + String.join(" and ", gone.keySet()));
    });
  }

  private static Set<String> itemsIn(LwwRegister register) {
    return register.value().lines().collect(Collectors.toCollection(TreeSet::new));
  }

  private static LwwRegister rewrite(LwwRegister register, String replica, Shop shop) {
    Set<String> items = itemsIn(register);
    if (shop.adds()) {
      items.add(shop.item());
    } else {
      items.remove(shop.item());
    }
    return register.write(replica, 0, String.join("\n", items));
  }
}
