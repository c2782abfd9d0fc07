package dev.understudy.zoo.crdt.chaos;

import dev.understudy.crdt.Crdt;
import dev.understudy.crdt.GCounter;
import dev.understudy.crdt.GSet;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.MvRegister;
import dev.understudy.crdt.OrMap;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.PnCounter;
import dev.understudy.crdt.TwoPhaseSet;
import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.function.UnaryOperator;

/** A type of {@link Crdt}, and how to draw changes of it. */
public record CrdtKind<S extends Record & Crdt<S>>(String name, S initial, Draw<S> draw) {
  /** Draws the delta of a change that this replica makes to this value. */
  @FunctionalInterface
  public interface Draw<S> {
    /** Returns the delta. */
    S change(S value, String replica, RandomStream random);
  }

  /** A counter that is increased and decreased. */
  public static final CrdtKind<PnCounter> PN_COUNTER =
      new CrdtKind<>("pn-counter", PnCounter.ZERO, CrdtKind::count);

  /** A map of sets. */
  public static final CrdtKind<OrMap<OrSet>> OR_MAP = new CrdtKind<>(
      "or-map-of-sets",
      OrMap.empty(),
      (v, r, random) -> map(v, r, random, OrSet.EMPTY, set -> addOrRemove(set, r, random)));

  /** All types. */
  public static final List<CrdtKind<?>> ALL = List.of(
      new CrdtKind<>(
          "g-counter", GCounter.ZERO, (v, r, random) -> v.increment(r, random.nextInt(5))),
      PN_COUNTER,
      new CrdtKind<>(
          "lww-register",
          LwwRegister.EMPTY,
          (v, r, random) -> v.write(r, random.nextInt(50), element(random))),
      new CrdtKind<>(
          "mv-register", MvRegister.EMPTY, (v, r, random) -> v.write(r, element(random))),
      new CrdtKind<>("g-set", GSet.EMPTY, (v, r, random) -> v.add(element(random))),
      new CrdtKind<>(
          "two-phase-set",
          TwoPhaseSet.EMPTY,
          (v, r, random) ->
              random.chance(0.7) ? v.add(element(random)) : v.remove(element(random))),
      new CrdtKind<>("or-set", OrSet.EMPTY, CrdtKind::addOrRemove),
      new CrdtKind<>(
          "or-map-of-counters",
          OrMap.<PnCounter>empty(),
          (v, r, random) ->
              map(v, r, random, PnCounter.ZERO, counter -> count(counter, r, random))),
      new CrdtKind<>(
          "or-map-of-registers",
          OrMap.<LwwRegister>empty(),
          (v, r, random) -> map(
              v,
              r,
              random,
              LwwRegister.EMPTY,
              one -> one.write(r, random.nextInt(50), element(random)))),
      OR_MAP);

  @Override
  public String toString() {
    return name;
  }

  private static String element(RandomStream random) {
    return "e" + random.nextInt(6);
  }

  private static PnCounter count(PnCounter value, String replica, RandomStream random) {
    return value.add(replica, random.nextInt(-5, 6));
  }

  private static OrSet addOrRemove(OrSet value, String replica, RandomStream random) {
    String element = element(random);
    return random.chance(0.6) ? value.add(replica, element) : value.remove(element);
  }

  private static <V extends Crdt<V>> OrMap<V> map(
      OrMap<V> value, String replica, RandomStream random, V initial, UnaryOperator<V> change) {
    String key = element(random);
    return random.chance(0.7) ? value.update(replica, key, initial, change) : value.remove(key);
  }
}
