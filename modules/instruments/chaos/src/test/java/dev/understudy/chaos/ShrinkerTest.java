package dev.understudy.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final List<Integer> MANY =
      IntStream.rangeClosed(1, 100).boxed().toList();

  private static Shrinker<Integer> shrinker(Predicate<List<Integer>> fails, int mostTries) {
    return new Shrinker<>(one -> one > 1 ? List.of(1, one - 1) : List.of(), fails, mostTries);
  }

  @Test
  @DisplayName("Of a hundred steps, only the two remain that cause the failure")
  void leavesTheTwo() {
    AtomicInteger tries = new AtomicInteger();
    Predicate<List<Integer>> fails = steps -> {
      tries.incrementAndGet();
      return steps.contains(17) && steps.contains(71);
    };
    assertThat(new Shrinker<Integer>(one -> List.of(), fails, 10_000).shrink(MANY))
        .containsExactly(17, 71);
    assertThat(tries).hasValueLessThan(100);
  }

  @Test
  @DisplayName("A necessary step becomes as simple as possible")
  void simplifies() {
    Shrinker<Integer> shrinker =
        shrinker(steps -> steps.stream().mapToInt(one -> one).sum() >= 10, 10_000);
    List<Integer> shrunk = shrinker.shrink(List.of(40, 1, 30));
    assertThat(shrunk).containsExactly(10);
  }

  @Test
  @DisplayName("Steps that only fail together stay together, in order")
  void keepsOrder() {
    Predicate<List<Integer>> fails = steps -> {
      List<Integer> needed = List.of(60, 61, 62, 5);
      return new ArrayList<>(needed).stream().allMatch(steps::contains);
    };
    assertThat(new Shrinker<Integer>(one -> List.of(), fails, 10_000).shrink(MANY))
        .containsExactly(5, 60, 61, 62);
  }

  @Test
  @DisplayName("It respects the limit of attempts, and its result still fails")
  void isBounded() {
    for (int most = 0; most < 40; most++) {
      List<List<Integer>> tried = new ArrayList<>();
      Predicate<List<Integer>> fails = steps -> steps.size() > 30;
      Shrinker<Integer> shrinker = shrinker(
          steps -> {
            tried.add(steps);
            return fails.test(steps);
          },
          most);
      assertThat(fails.test(shrinker.shrink(MANY))).isTrue();
      assertThat(tried).hasSizeLessThanOrEqualTo(most);
    }
  }

  @Test
  @DisplayName("A run that fails without any step shrinks to an empty schedule")
  void mayBeEmpty() {
    assertThat(shrinker(steps -> true, 10_000).shrink(MANY)).isEmpty();
  }

  @Test
  @DisplayName("A minimal schedule stays as it is")
  void mayStay() {
    assertThat(shrinker(steps -> false, 10_000).shrink(MANY)).isEqualTo(MANY);
  }
}
