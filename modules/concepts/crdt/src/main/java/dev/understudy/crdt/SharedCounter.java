package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A counter that every member changes without asking the others: a handle on one member's {@link
 * PnCounter}. The {@linkplain dev.understudy.crdt package} has the rules for all handles.
 */
public final class SharedCounter {
  private final MemberValue<PnCounter> counter;

  private SharedCounter(Cluster cluster, String member) {
    counter = new MemberValue<>(cluster, member, PnCounter.class, "SharedCounter::member");
  }

  /** The node of a member, as in {@code cluster.start(SharedCounter::member, "athens", "cyrene")}. */
  public static Node member() {
    return new CrdtNode<>(PnCounter.ZERO);
  }

  /** The counter at this member. Throws an {@link IllegalArgumentException} if it has none. */
  public static SharedCounter at(Cluster cluster, String member) {
    return new SharedCounter(cluster, member);
  }

  /** The sum of the changes that this member knows. */
  public Future<Long> get() {
    return counter.read(PnCounter::value);
  }

  /** Adds 1, and returns the new sum at this member. */
  public Future<Long> increment() {
    return increment(1);
  }

  /**
   * Adds an amount, which may be negative, and returns the new sum at this member. It fails, and
   * changes nothing, if that sum does not fit into a long.
   */
  public Future<Long> increment(long amount) {
    return counter
        .update((value, replica) -> {
          PnCounter delta = value.add(replica, amount);
          var _ = value.merge(delta).value(); // throws before anything has changed
          return delta;
        })
        .map(PnCounter::value);
  }

  /** Tells a listener the sum, and then each change. */
  public void onChange(Consumer<? super Long> listener) {
    counter.onChange(PnCounter::value, listener);
  }

  /** The first sum for which the condition holds. Changes may come several at once, so test a range. */
  public Future<Long> when(Predicate<? super Long> condition) {
    return counter.when(PnCounter::value, condition);
  }
}
