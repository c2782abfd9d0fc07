package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Calculator.Row;
import dev.understudy.choosing.LossDrill.Rescue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CalculatorTest {
  private static final Duration DECISION = Duration.ofMinutes(10);

  @Test
  @Tag("thorough")
  @DisplayName("More copies buy a shorter outage, and only copies abroad survive a region")
  void measures() {
    Design.Detection detection =
        new Design.Detection(Duration.ofSeconds(1), Duration.ofSeconds(1), 3);
    List<Row> rows = Calculator.measure(detection, DECISION, 10, 1).rows();
    assertThat(rows).extracting(Row::copies).containsExactly(1L, 2L, 2L, 3L, 4L);
    assertThat(rows)
        .extracting(row -> row.region().rescue())
        .containsExactly(
            Rescue.BACKUP, Rescue.BACKUP, Rescue.FAILOVER, Rescue.PERSON, Rescue.PERSON);
    assertThat(rows.get(1).machine().rto().orElseThrow())
        .isBetween(detection.silence().minusSeconds(1), detection.silence().plusSeconds(3));
    assertThat(rows.get(3).region().rto().orElseThrow())
        .isBetween(DECISION, DECISION.plusMinutes(1));
    assertThat(rows.get(4).machine().rpo()).contains(Duration.ZERO);
    assertThat(rows.get(2).region().rpo().orElseThrow()).isPositive();
  }
}
