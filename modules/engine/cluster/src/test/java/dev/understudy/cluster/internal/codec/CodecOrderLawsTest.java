package dev.understudy.cluster.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.RecordCodec;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Holds the prediction of an order against the codecs, for each declared type and each class. */
class CodecOrderLawsTest {
  interface Texts {
    record AsMap(Map<String, Integer> value) {}

    record AsLinkedMap(LinkedHashMap<String, Integer> value) {}

    record AsHashMap(HashMap<String, Integer> value) {}

    record AsSortedMap(SortedMap<String, Integer> value) {}

    record AsTreeMap(TreeMap<String, Integer> value) {}

    record AsConcurrentMap(ConcurrentMap<String, Integer> value) {}

    record AsSet(Set<String> value) {}

    record AsLinkedSet(LinkedHashSet<String> value) {}

    record AsHashSet(HashSet<String> value) {}

    record AsSortedSet(SortedSet<String> value) {}

    record AsNavigableSet(NavigableSet<String> value) {}

    record AsCollection(Collection<String> value) {}
  }

  interface Numbers {
    record AsMap(Map<Integer, Integer> value) {}

    record AsSortedMap(SortedMap<Integer, Integer> value) {}

    record AsSet(Set<Integer> value) {}
  }

  interface Constants {
    record AsMap(Map<TimeUnit, Integer> value) {}

    record AsSet(Set<TimeUnit> value) {}

    record AsEnumSet(EnumSet<TimeUnit> value) {}
  }

  private static final List<TimeUnit> UNITS = List.of(TimeUnit.values());
  private static final List<RecordCodec> CODECS =
      List.of(new RecordCodec(), new RecordCodec().binary());

  private final Set<Boolean> verdicts = new HashSet<>();

  @Test
  @DisplayName("An order is said to survive exactly if both codecs return it")
  void predicts() throws ReflectiveOperationException {
    for (int seed = 1; seed <= 25; seed++) {
      Random random = new Random(seed);
      List<String> texts = keys(random, n -> "k" + n);
      compare(seed, Texts.class, ordered(texts));
      List<Integer> numbers = keys(random, n -> n);
      compare(seed, Numbers.class, ordered(numbers));
      List<TimeUnit> units = keys(random, n -> UNITS.get(n % UNITS.size()));
      compare(seed, Constants.class, ordered(units));
      compare(seed, Constants.class, List.of(EnumSet.copyOf(units)));
      compare(seed, Constants.class, List.of(filled(new EnumMap<>(TimeUnit.class), units)));
    }
    assertThat(verdicts).containsExactlyInAnyOrder(true, false);
  }

  @Test
  @DisplayName("A view has an order if the collection behind it has one")
  void defined() {
    List<String> keys = List.of("zoe", "anna");
    assertThat(ordered(keys)).allMatch(CodecOrder::isDefined);
    assertThat(CodecOrder.isDefined(EnumSet.allOf(TimeUnit.class))).isTrue();
    assertThat(List.<Object>of(
            new HashSet<>(keys),
            Set.copyOf(keys),
            Map.of("zoe", 1, "anna", 2),
            Collections.unmodifiableMap(filled(new HashMap<>(), keys))))
        .noneMatch(CodecOrder::isDefined);
  }

  /** Mostly a few keys, at times enough to make a hash table grow, and often in its order. */
  private static <K> List<K> keys(Random random, IntFunction<K> key) {
    List<K> keys = random
        .ints(1 + random.nextInt(random.nextBoolean() ? 4 : 40), 0, 100)
        .mapToObj(key)
        .toList();
    if (random.nextBoolean()) {
      return keys;
    }
    Set<K> grown = new HashSet<>();
    grown.addAll(keys);
    return List.copyOf(grown);
  }

  private static <K extends Comparable<K>> List<Object> ordered(List<K> keys) {
    SortedMap<K, Integer> backwards = filled(new TreeMap<>(Comparator.<K>reverseOrder()), keys);
    return List.of(
        filled(new LinkedHashMap<>(), keys),
        filled(new TreeMap<>(), keys),
        filled(new ConcurrentSkipListMap<>(), keys),
        backwards,
        Collections.unmodifiableMap(backwards),
        Collections.unmodifiableSortedMap(backwards),
        new LinkedHashSet<>(keys),
        new TreeSet<>(keys),
        new TreeSet<>(keys).descendingSet(),
        Collections.unmodifiableSet(new TreeSet<>(keys)));
  }

  private static <K, M extends Map<K, Integer>> M filled(M map, List<K> keys) {
    keys.forEach(key -> map.put(key, 1));
    return map;
  }

  private void compare(int seed, Class<?> family, List<Object> values)
      throws ReflectiveOperationException {
    for (Class<?> type : family.getDeclaredClasses()) {
      Constructor<?> constructor = type.getDeclaredConstructors()[0];
      Class<?> declared = constructor.getParameterTypes()[0];
      for (Object value : values.stream().filter(declared::isInstance).toList()) {
        boolean survives = CodecOrder.survives(value, declared);
        verdicts.add(survives);
        if (!survives && declared == HashMap.class) {
          continue; // hashing may undo the sorting; OrderWatch asks the codec before it warns
        }
        for (RecordCodec codec : CODECS) {
          Object record = codec.decode(codec.encode(constructor.newInstance(value)), type);
          Object read = type.getRecordComponents()[0].getAccessor().invoke(record);
          assertThat(survives)
              .as("seed %d: %s as %s is read as %s", seed, value, declared, read)
              .isEqualTo(orderOf(read).equals(orderOf(value)));
        }
      }
    }
  }

  private static List<Object> orderOf(Object value) {
    return new ArrayList<>(value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value);
  }
}
