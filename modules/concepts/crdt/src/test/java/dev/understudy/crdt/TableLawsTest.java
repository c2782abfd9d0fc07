package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.crdt.internal.Tree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableLawsTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName("A tree stays sorted and balanced through small and large merges")
  void tree(long seed) {
    Random random = new Random(seed);
    Tree<Integer, Integer> tree = null;
    Map<Integer, Integer> model = new TreeMap<>();
    for (int step = 0; step < 500; step++) {
      Map<Integer, Integer> change = new TreeMap<>(); // a negative value removes its key
      int from = random.nextInt(500);
      int sign = random.nextInt(3) == 0 ? -1 : 1;
      for (int i = random.nextInt(10) == 0 ? 100 : 1; i > 0; i--) {
        change.put(from + random.nextInt(80), sign * (1 + random.nextInt(3)));
      }
      Tree<Integer, Integer> old = tree;
      Map<Integer, Integer> oldModel = new TreeMap<>(model);
      tree =
          Tree.merge(tree, treeOf(change), false, (key, here, there) -> there < 0 ? null : there);
      model.putAll(change);
      model.values().removeIf(value -> value < 0);

      assertThat(Tree.areEqual(tree, treeOf(model), true)).isTrue();
      assertThat(Tree.areEqual(tree, old, true)).isEqualTo(model.equals(oldModel));
      assertThat(Tree.areEqual(tree, old, false))
          .isEqualTo(model.keySet().equals(oldModel.keySet()));
      assertThat((double) Tree.height(tree))
          .isLessThan(1.45 * Math.log(model.size() + 2) / Math.log(2));
    }
  }

  private static Tree<Integer, Integer> treeOf(Map<Integer, Integer> sorted) {
    return Tree.of(new ArrayList<>(sorted.entrySet()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName(
      "D3 A large set merges by the plain rule, also if deltas are late or dots are reused")
  void index(long seed) {
    Random random = new Random(seed);
    List<OrSet> sets = new ArrayList<>(Collections.nCopies(3, OrSet.EMPTY));
    List<OrSet> deltas = new ArrayList<>(List.of(OrSet.EMPTY));
    for (int step = 0; step < 900; step++) {
      int at = random.nextInt(3);
      OrSet set = sets.get(at);
      String element = "e" + random.nextInt(120);
      OrSet other = switch (random.nextInt(4)) {
        case 0 -> deltas.get(random.nextInt(deltas.size()));
        case 1 -> step % 10 == 0 ? sets.get(random.nextInt(3)) : set.remove(element);
        default -> set.add("replica" + at % 2, element);
      };
      deltas.add(other);
      sets.set(at, set.merge(other));
      assertThat(sets.get(at).additions().equals(byThePlainRule(set, other))).isTrue();
    }
  }

  private static Map<String, Set<Dot>> byThePlainRule(OrSet one, OrSet other) {
    Map<String, Set<Dot>> merged = new TreeMap<>();
    for (List<OrSet> sides : List.of(List.of(one, other), List.of(other, one))) {
      OrSet there = sides.get(1);
      sides
          .get(0)
          .additions()
          .forEach((element, dots) -> dots.stream()
              .filter(dot -> !there.context().contains(dot)
                  || there.additions().getOrDefault(element, Set.of()).contains(dot))
              .forEach(
                  dot -> merged.computeIfAbsent(element, key -> new TreeSet<>()).add(dot)));
    }
    return merged;
  }
}
