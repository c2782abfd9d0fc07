package dev.understudy.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DrilledClusterTest {
  private final RuntimeException stall =
      new IllegalStateException("no member leads after 10 s", new TimeoutException());

  private final List<String> repeats = new ArrayList<>();
  private int attempts;

  private void orderFailing(int times, RuntimeException failure) {
    DrilledCluster.order(
        "replace athens",
        () -> {
          if (++attempts <= times) {
            throw failure;
          }
        },
        repeats);
  }

  @Test
  @DisplayName("Each repeat of a stalled order is noted, with its reason")
  void stalled() {
    orderFailing(5, stall);
    assertThat(repeats).hasSize(5).containsOnly("replace athens: no member leads after 10 s");
  }

  @Test
  @DisplayName("An order that stalls six times ends the drill")
  void stalledTooOften() {
    assertThatThrownBy(() -> orderFailing(6, stall)).isSameAs(stall);
  }

  @Test
  @DisplayName("An order that fails for another reason is not repeated")
  void failed() {
    RuntimeException ended = new IllegalStateException("athens has ended before it caught up");
    assertThatThrownBy(() -> orderFailing(1, ended)).isSameAs(ended);
    assertThat(repeats).isEmpty();
  }
}
