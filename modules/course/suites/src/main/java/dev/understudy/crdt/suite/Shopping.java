package dev.understudy.crdt.suite;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Replicas of a basket. */
final class Shopping<S> extends Replicas<S, String> {
  private static final String STAYS = "D3 an addition that no removal has seen stays";
  private static final String REMOVED = "D5 what was removed does not return";
  private static final List<String> ITEMS = List.of("bread", "eggs", "milk");

  /** A replica adds an item, or removes it. */
  record Change(int node, boolean isRemoval, String item) {
    @Override
    public String toString() {
      return "node " + node + (isRemoval ? " removes " : " adds ") + item;
    }
  }

  private final OnTrial.Basket<S> type;

  Shopping(Cluster cluster, List<String> names, OnTrial.Basket<S> type) {
    super(cluster, names);
    this.type = type;
    start(type.empty(), type.merge());
  }

  /** Such replicas under random faults. */
  static Subject subject(OnTrial.Basket<?> type) {
    return new Sharing(
        "exercise-basket",
        Change.class,
        random -> new Change(random.nextInt(6), random.chance(0.4), random.pick(ITEMS)),
        (cluster, names) -> new Shopping<>(cluster, names, type));
  }

  Future<Void> add(String name, String item) {
    return add(
        name, "adds " + item, item, basket -> type.add().apply(basket, copyOf(name), copyOf(item)));
  }

  Future<Void> remove(String name, String item) {
    return remove(
        name, "removes " + item, item, basket -> type.remove().apply(basket, copyOf(item)));
  }

  @Override
  public void act(Record act) {
    Change change = (Change) act;
    String name = name(change.node());
    if (change.isRemoval()) {
      remove(name, change.item());
    } else {
      add(name, change.item());
    }
  }

  @Override
  public void judge(String replica, S basket, Known<String> known) {
    Set<String> expected = new TreeSet<>(known.left());
    Set<String> actual = type.items().apply(basket);
    Supplier<String> found =
        () -> replica + " must have " + expected + " and has " + actual + ": " + basket;
    InvariantBroken.unless(actual.containsAll(expected), STAYS, found);
    InvariantBroken.unless(expected.containsAll(actual), REMOVED, found);
  }
}
