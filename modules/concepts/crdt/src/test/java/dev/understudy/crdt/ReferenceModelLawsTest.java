package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * Replicas can converge on a wrong value. Here each value is compared with a model that merges
 * nothing: it computes the value from the list of changes that the replica has seen.
 */
class ReferenceModelLawsTest {
  private static final String KEY = "key";

  /** A change, and the ids of those that its replica had seen. */
  private record Event(int id, String replica, int number, boolean removesKey, Set<Integer> seen) {
    String element() {
      return "e" + number % 3;
    }

    boolean adds() {
      return number % 4 > 0;
    }

    boolean saw(Event other) {
      return seen.contains(other.id);
    }
  }

  private record Type<S extends Crdt<S>>(
      S empty,
      BiFunction<S, Event, S> change,
      Function<S, Object> read,
      Function<List<Event>, Object> model) {}

  private static final Type<GCounter> G_COUNTER = new Type<>(
      GCounter.ZERO,
      (counter, event) -> counter.increment(event.replica(), event.number()),
      GCounter::value,
      events -> events.stream().mapToLong(Event::number).sum());
  private static final Type<PnCounter> PN_COUNTER = new Type<>(
      PnCounter.ZERO,
      (counter, event) -> counter.add(event.replica(), event.number() - 50L),
      PnCounter::value,
      events -> events.stream().mapToLong(event -> event.number() - 50L).sum());
  private static final Type<LwwRegister> LWW_REGISTER = new Type<>(
      LwwRegister.EMPTY,
      (register, event) -> register.write(event.replica(), event.id() + 1L, event.element()),
      LwwRegister::value,
      events -> events.isEmpty() ? "" : events.get(events.size() - 1).element());
  private static final Type<MvRegister> MV_REGISTER = new Type<>(
      MvRegister.EMPTY,
      (register, event) -> register.write(event.replica(), event.element()),
      MvRegister::values,
      events -> elements(events, (event, other) -> other.saw(event)));
  private static final Type<GSet> G_SET = new Type<>(
      GSet.EMPTY,
      (set, event) -> set.add(event.element()),
      GSet::elements,
      events -> elements(events, (event, other) -> false));
  private static final Type<TwoPhaseSet> TWO_PHASE_SET = new Type<>(
      TwoPhaseSet.EMPTY,
      (set, event) -> event.adds() ? set.add(event.element()) : set.remove(event.element()),
      TwoPhaseSet::elements,
      events -> elements(events, (event, other) -> removes(other, event)));
  private static final Type<OrSet> OR_SET = new Type<>(
      OrSet.EMPTY,
      (set, event) ->
          event.adds() ? set.add(event.replica(), event.element()) : set.remove(event.element()),
      OrSet::elements,
      events -> elements(
          events, (event, other) -> !event.adds() || (removes(other, event) && other.saw(event))));
  private static final List<Type<?>> TYPES =
      List.of(G_COUNTER, PN_COUNTER, LWW_REGISTER, MV_REGISTER, G_SET, TWO_PHASE_SET, OR_SET);

  private static boolean removes(Event removal, Event event) {
    return !removal.adds() && removal.element().equals(event.element());
  }

  private static Set<String> elements(List<Event> events, BiPredicate<Event, Event> isUndoneBy) {
    return remaining(events, isUndoneBy).stream().map(Event::element).collect(Collectors.toSet());
  }

  private static List<Event> remaining(List<Event> events, BiPredicate<Event, Event> isUndoneBy) {
    return events.stream()
        .filter(event -> events.stream().noneMatch(other -> isUndoneBy.test(event, other)))
        .toList();
  }

  /** A map with one key, whose value consists of the updates that no removal had seen. */
  private static <S extends Crdt<S>> Type<OrMap<S>> mapOf(Type<S> type) {
    return new Type<>(
        OrMap.<S>empty(),
        (map, event) -> event.removesKey()
            ? map.remove(KEY)
            : map.update(
                event.replica(), KEY, type.empty(), value -> type.change().apply(value, event)),
        map -> map.get(KEY).map(type.read()),
        events -> Optional.of(remaining(
                events,
                (event, other) -> event.removesKey() || (other.removesKey() && other.saw(event))))
            .filter(updates -> !updates.isEmpty())
            .map(type.model()));
  }

  @Property(tries = 200)
  @Label("D3, D4 Each type has the value that follows from the changes that its replica has seen")
  void values(@ForAll long seed) {
    TYPES.forEach(type -> compare(type, 3, seed));
  }

  @Property(tries = 200)
  @Label("D5 A value in a map consists of the updates that no removal of its key had seen")
  void maps(@ForAll long seed) {
    for (Type<?> type : TYPES) {
      boolean keepsWhatItSaw = type.equals(G_SET) || type.equals(TWO_PHASE_SET);
      compare(mapOf(type), keepsWhatItSaw ? 1 : 3, seed);
    }
    compare(mapOf(mapOf(LWW_REGISTER)), 3, seed);
  }

  @Property(tries = 50)
  @Label("A key begins with its initial value, also each time that it returns")
  void initialValues(@ForAll @IntRange(max = 100) int number) {
    for (Type<?> type : TYPES) {
      compareInitial(type, number);
      compareInitial(mapOf(type), number);
    }
  }

  private static <S extends Crdt<S>> void compareInitial(Type<S> type, int number) {
    Event first = new Event(0, "athens", number, false, Set.of());
    Event second = new Event(1, "athens", 7, false, Set.of(0));
    S initial = type.change().apply(type.empty(), first);
    OrMap<S> map = OrMap.empty();
    for (int life = 0; life < 3; life++) {
      map = map.merge(
          map.update("athens", KEY, initial, value -> type.change().apply(value, second)));
      assertThat(map.get(KEY).map(type.read()))
          .contains(type.model().apply(List.of(first, second)));
      map = map.merge(map.remove(KEY));
    }
  }

  private static <S extends Crdt<S>> void compare(Type<S> type, int replicas, long seed) {
    RandomStream random = new RandomStream(seed, "steps");
    List<S> values = new ArrayList<>(Collections.nCopies(replicas, type.empty()));
    List<TreeSet<Integer>> seen =
        Stream.generate(TreeSet<Integer>::new).limit(replicas).toList();
    List<Event> events = new ArrayList<>();
    for (int step = 0; step < 30; step++) {
      int here = random.nextInt(replicas);
      S value = values.get(here);
      if (random.nextBoolean()) {
        Event event = new Event(
            events.size(),
            "r" + here,
            random.nextInt(100),
            random.chance(0.3),
            Set.copyOf(seen.get(here)));
        events.add(event);
        seen.get(here).add(event.id());
        values.set(here, value.merge(type.change().apply(value, event)));
      } else {
        int there = random.nextInt(replicas);
        seen.get(here).addAll(seen.get(there));
        values.set(here, value.merge(values.get(there)));
      }
      List<Event> known = seen.get(here).stream().map(events::get).toList();
      assertThat(type.read().apply(values.get(here))).isEqualTo(type.model().apply(known));
    }
  }
}
