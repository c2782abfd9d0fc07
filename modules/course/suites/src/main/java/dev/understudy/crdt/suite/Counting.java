package dev.understudy.crdt.suite;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import io.vertx.core.Future;
import java.util.List;

/** Replicas of a counter. */
final class Counting<S> extends Replicas<S, Long> {
  private static final String SUM = "D4 a counter is the sum of all changes, each counted once";

  /** A replica adds an amount. */
  record Add(int node, long amount) {
    @Override
    public String toString() {
      return "node " + node + " adds " + amount;
    }
  }

  private final OnTrial.Counter<S> type;

  Counting(Cluster cluster, List<String> names, OnTrial.Counter<S> type) {
    super(cluster, names);
    this.type = type;
    start(type.zero(), type.merge());
  }

  /** Such replicas under random faults. */
  static Subject subject(OnTrial.Counter<?> type) {
    return new Sharing(
        "exercise-counter",
        Add.class,
        random -> new Add(random.nextInt(6), random.nextInt(-9, 10)),
        (cluster, names) -> new Counting<>(cluster, names, type));
  }

  Future<Void> add(String name, long amount) {
    return add(
        name, "adds " + amount, amount, value -> type.add().apply(value, copyOf(name), amount));
  }

  @Override
  public void act(Record act) {
    Add add = (Add) act;
    add(name(add.node()), add.amount());
  }

  @Override
  public void judge(String replica, S value, Known<Long> known) {
    long expected = known.left().stream().mapToLong(Long::longValue).sum();
    long actual = type.value().applyAsLong(value);
    InvariantBroken.unless(
        actual == expected,
        SUM,
        () -> "the changes " + known.left() + " have reached " + replica + ", and its value is "
            + actual + ": " + value);
  }
}
