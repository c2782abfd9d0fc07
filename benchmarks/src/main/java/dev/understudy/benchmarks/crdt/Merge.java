package dev.understudy.benchmarks.crdt;

import dev.understudy.crdt.Crdt;
import dev.understudy.crdt.GCounter;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.OrMap;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.PnCounter;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;

/**
 * Merges two values with 1,000 elements each, with our type and with that of Pekko Distributed
 * Data. Each side has changed a quarter of the elements, so that half of them differ.
 *
 * @param type the name of the type
 * @param ours merges two of our values
 * @param pekko merges two values of Pekko
 */
public record Merge(String type, Supplier<Object> ours, Supplier<Object> pekko) {
  private static final int SIZE = 1000;

  /** A merge for each type that both libraries have. */
  public static List<Merge> all() {
    return List.of(growingCounters(), counters(), sets(), maps());
  }

  private static Merge growingCounters() {
    var left = pekkoCounter(0);
    var right = pekkoCounter(1);
    return new Merge("GCounter", ours(counter(0), counter(1)), () -> left.merge(right));
  }

  private static Merge counters() {
    PNCounter left = pekkoPnCounter(0);
    PNCounter right = pekkoPnCounter(1);
    return new Merge(
        "PnCounter",
        ours(new PnCounter(counter(0), counter(1)), new PnCounter(counter(1), counter(0))),
        () -> left.merge(right));
  }

  private static Merge sets() {
    ORSet<String> left = pekkoSet(0);
    ORSet<String> right = pekkoSet(1);
    return new Merge("OrSet", ours(set(0), set(1)), () -> left.merge(right));
  }

  private static Merge maps() {
    LWWMap<String, String> left = pekkoMap(0);
    LWWMap<String, String> right = pekkoMap(1);
    return new Merge("OrMap of LwwRegister", ours(map(0), map(1)), () -> left.merge(right));
  }

  private static <S extends Crdt<S>> Supplier<Object> ours(S left, S right) {
    return () -> left.merge(right);
  }

  /** Changes each element, and then a quarter of them again on this side. */
  private static <S> S fill(S empty, int side, Change<S> change) {
    S value = empty;
    for (int i = 0; i < SIZE; i++) {
      value = change.apply(value, 0, i);
    }
    for (int i = side; i < SIZE; i += 4) {
      value = change.apply(value, 1 + side, i);
    }
    return value;
  }

  /** Changes an element at a replica. */
  private interface Change<S> {
    S apply(S value, int replica, int element);
  }

  private static GCounter counter(int side) {
    return fill(GCounter.ZERO, side, (counter, replica, i) -> {
      return counter.merge(counter.increment("replica" + i, 1));
    });
  }

  private static org.apache.pekko.cluster.ddata.GCounter pekkoCounter(int side) {
    return fill(
        org.apache.pekko.cluster.ddata.GCounter.create(),
        side,
        (counter, replica, i) -> counter.increment(address(i), 1));
  }

  private static PNCounter pekkoPnCounter(int side) {
    PNCounter grown =
        fill(PNCounter.create(), side, (counter, replica, i) -> counter.increment(address(i), 1));
    return fill(grown, 1 - side, (counter, replica, i) -> counter.decrement(address(i), 1));
  }

  private static OrSet set(int side) {
    return fill(OrSet.EMPTY, side, (set, replica, i) -> {
      return set.merge(set.add("replica" + replica, "element" + i));
    });
  }

  private static ORSet<String> pekkoSet(int side) {
    return fill(
        ORSet.<String>create(),
        side,
        (set, replica, i) -> set.add(address(replica), "element" + i));
  }

  private static OrMap<LwwRegister> map(int side) {
    return fill(OrMap.<LwwRegister>empty(), side, (map, replica, i) -> {
      String name = "replica" + replica;
      return map.merge(map.update(
          name, "key" + i, LwwRegister.EMPTY, value -> value.write(name, i, "value" + i)));
    });
  }

  private static LWWMap<String, String> pekkoMap(int side) {
    return fill(
        LWWMap.<String, String>create(),
        side,
        (map, replica, i) -> map.put(address(replica), "key" + i, "value" + i));
  }

  private static SelfUniqueAddress address(int replica) {
    Address address = new Address("pekko", "understudy", "replica" + replica, 7355);
    return new SelfUniqueAddress(new UniqueAddress(address, (long) replica));
  }
}
