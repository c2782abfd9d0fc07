package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Clients.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FiguresTest {
  private static Write write(long millis, long playedMillis) {
    Duration at = Duration.ofMillis(millis);
    return new Write("key", 1, at, at, Duration.ofMillis(playedMillis));
  }

  @Test
  @DisplayName("The RTO is the longest outage; a wait that is skipped during service is none")
  void longestOutage() {
    assertThat(Rehearsal.longestOutage(Duration.ZERO, List.of(write(10, 10), write(9010, 2010))))
        .hasSeconds(9);
    assertThat(Rehearsal.longestOutage(Duration.ZERO, List.of(write(10, 10), write(9010, 260))))
        .hasMillis(10);
  }

  @Test
  @DisplayName("A figure that rounds to its objective says by how much it misses it")
  void nearMiss() {
    Duration minute = Duration.ofMinutes(1);
    assertThat(Review.nearMiss("RTO", Optional.of(minute.plusMillis(20)), minute))
        .isEqualTo(" The RTO is 20 ms too long.");
    assertThat(Review.nearMiss("RTO", Optional.of(minute), minute)).isEmpty();
    assertThat(Review.nearMiss("RTO", Optional.of(minute.multipliedBy(2)), minute))
        .isEmpty();
  }
}
