package dev.understudy.text;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.text.zoo.SharesItsName;
import dev.understudy.text.zoo.SortsByArrival;
import dev.understudy.text.zoo.SortsByTime;
import dev.understudy.text.zoo.SplitsPairs;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SharedTextBrokenTwinTest {
  private static final int SEEDS = 300;

  private static void rehearse(Function<String, SharedText> newText) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Rehearsal.run(newText, seed);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.text.SharedTextPaperTest#classes")
  @DisplayName("Whatever three people type at one place, every word stays in one piece")
  void sound(Function<String, SharedText> newText) {
    rehearse(newText);
  }

  static Stream<Arguments> twins() {
    return Stream.of(
        twin("T4", SortsByTime::new),
        twin("T1", SortsByArrival::new),
        twin("T1", SharesItsName::new),
        twin("T6", SplitsPairs::new));
  }

  private static Arguments twin(String promise, Function<String, SharedText> newText) {
    return Arguments.of(promise, newText);
  }

  @ParameterizedTest
  @MethodSource("twins")
  @DisplayName("Without one of the rules, the same runs break its promise")
  void caught(String promise, Function<String, SharedText> newText) {
    assertThatThrownBy(() -> rehearse(newText))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("[" + promise);
  }
}
