package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class FailoverRunTest {
  @Test
  @Tag("thorough")
  @DisplayName("A client is served again after each crash of the leader, and no write is lost")
  void servesAgain() throws IOException {
    FailoverReport report = new FailoverRun(Effort.QUICK, 2, told -> {}).run();
    assertThat(report.crashes()).isEqualTo(2);
    assertThat(report.acknowledged()).isEqualTo(102);
    assertThat(report.lost()).isZero();
    assertThat(report.millis().least()).isPositive();
    assertThat(report.percentiles().p95()).isEqualTo(report.millis().greatest());
    assertThat(new ObjectMapper().readValue(BenchMain.json(report), FailoverReport.class))
        .isEqualTo(report);
  }
}
