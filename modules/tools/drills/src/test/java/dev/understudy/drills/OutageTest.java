package dev.understudy.drills;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OutageTest {
  @Test
  @DisplayName("The outage is the longest time without an acknowledgement, not the first")
  void longest() {
    assertThat(Outage.longestGap(100, List.of(900L, 110L, 905L))).hasNanos(790);
    assertThat(Outage.longestGap(100, List.of(900L, 905L))).hasNanos(800);
  }
}
