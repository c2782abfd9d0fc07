package dev.understudy.detection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.zoo.detection.KnowsNoPause;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DetectionBrokenTwinTest {
  /** Heartbeats every second, and a garbage collection of 3 s after each minute. */
  private static int falseAlarms(FailureDetector detector) {
    int alarms = 0;
    Duration now = Duration.ZERO;
    for (int i = 1; i <= 600; i++) {
      detector.heartbeat(now);
      now = now.plusMillis(i % 60 == 0 ? 4000 : 1000);
      alarms += detector.isSuspected(now) ? 1 : 0;
    }
    return alarms;
  }

  @Test
  @DisplayName("Z23 Without an allowance for pauses, phi takes each garbage collection for a crash")
  void knowsNoPause() {
    assertThat(falseAlarms(new KnowsNoPause(Duration.ofSeconds(1)))).isEqualTo(10);
    assertThat(falseAlarms(new PhiAccrual(8, Duration.ofSeconds(1), Duration.ofSeconds(3))))
        .isZero();
  }
}
