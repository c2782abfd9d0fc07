package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The test does the work of the second thread, at a moment of its choice. */
class LookaheadTest {
  private final List<Integer> played = new ArrayList<>();
  private final List<Runnable> secondThread = new ArrayList<>();
  private final Lookahead<Integer, Integer> runs =
      new Lookahead<>(List.of(1, 0, 2, 3), this::play, secondThread::add);

  private int play(int key) {
    played.add(key);
    return 6 / key;
  }

  @Test
  @DisplayName("Two threads share the runs from both ends, and only a failed run is played again")
  void shares() {
    assertThat(runs.result(1)).isEqualTo(6);
    secondThread.get(0).run();
    assertThat(played).containsExactly(1, 3, 2, 0);
    assertThatThrownBy(() -> runs.result(0)).isInstanceOf(ArithmeticException.class);
    assertThat(List.of(runs.result(2), runs.result(3))).containsExactly(3, 2);
    assertThat(played).containsExactly(1, 3, 2, 0, 0);
  }

  @Test
  @DisplayName("No run begins after the test has ended")
  void ends() {
    runs.close();
    secondThread.get(0).run();
    assertThat(played).isEmpty();
  }
}
