package dev.understudy.zoo.games;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.crdt.Crdt;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.CrdtNode.Gossip;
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
 * A shopping basket on two replicas. An addition is lost if nobody has removed the item, and either no
 * copy has it or a merge has dropped it.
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
    Map<Integer, String> wanted = new TreeMap<>(); // the additions that no removal has followed
    Ledger ledger = match.ledger();
    cluster.startEach(
        node -> replicas.compute(node, (same, old) -> new CrdtNode<>(empty)),
        nodes.toArray(String[]::new));
    Copies<Record> copies = new Copies<>(
        cluster, Record.class, (other, node) -> other.start(() -> new CrdtNode<>(empty), node));
    nodes.forEach(node ->
        match.describe(node, () -> items.apply(replicas.get(node).state()).toString()));
    match.onAct(act -> shop((Shop) act, replicas.get(((Shop) act).node()), wanted, ledger));
    match.promise(Harm.LOST_WRITE, () -> {
      nodes.stream()
          .filter(node -> ledger.waits().hasGivenUp(node) && cluster.isRunning(node))
          .forEach(ledger.waits()::end); // a shopper stands at the replica, and sees it start
      check(copies, wanted, ledger);
    });
  }

  /**
   * A removal counts from the moment that the replica makes it, even if it is never acknowledged. It
   * may take each addition that was asked for by then, also one that still waits at a paused replica.
   */
  private void shop(Shop shop, CrdtNode<S> replica, Map<Integer, String> wanted, Ledger ledger) {
    int write = ledger.begin();
    ledger.waits().onRequest(shop.node());
    if (shop.adds()) {
      wanted.put(write, shop.item());
    }
    replica
        .update((basket, name) -> {
          if (!shop.adds()) {
            wanted.values().removeIf(shop.item()::equals);
          }
          return change.of(basket, name, shop);
        })
        .onComplete(done -> {
          ledger.waits().onOutcome(shop.node(), done.succeeded());
          if (done.succeeded()) {
            ledger.acknowledge(write);
          }
        });
  }

  private void check(Copies<Record> copies, Map<Integer, String> wanted, Ledger ledger) {
    Map<Integer, String> gone = new TreeMap<>(wanted);
    gone.keySet().retainAll(ledger.acknowledged().keySet());
    gone.values().removeIf(item -> !isLost(item, copies));
    gone.keySet().forEach(ledger::lose);
    InvariantBroken.unless(
        gone.isEmpty(),
        "an item stays until somebody removes it",
        () -> "the basket has lost " + String.join(" and ", new TreeSet<>(gone.values())));
  }

  /** True if each copy with the item, if there is any, was merged into a basket that lacks it. */
  private boolean isLost(String item, Copies<Record> copies) {
    List<S> baskets = copies.states().stream().map(this::asBasket).toList();
    List<S> lacking =
        baskets.stream().filter(it -> !items.apply(it).contains(item)).toList();
    Stream<S> inFlight = copies.messages(Gossip.class).stream().map(it -> asBasket(it.value()));
    return Stream.concat(baskets.stream(), inFlight)
        .filter(copy -> items.apply(copy).contains(item))
        .allMatch(copy -> copies.hasJustArrived(new Gossip(copy))
            && lacking.stream().anyMatch(basket -> basket.merge(copy).equals(basket)));
  }

  @SuppressWarnings("unchecked") // all replicas begin with the same empty basket
  private S asBasket(Object value) {
    return (S) value;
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
