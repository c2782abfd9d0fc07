package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.postgres.PostgresDrill.Takeover;
import dev.understudy.postgres.Writers.Row;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TakeoverTest {
  @Test
  @DisplayName("The time in which a cut-off primary acknowledges rows that are kept is no outage")
  void cutOff() {
    Takeover takeover = new Takeover(100, 1000);
    Row before = new Row(90, 110);
    Row after = new Row(990, 1000);
    assertThat(takeover.outage(List.of(before, after))).hasNanos(900);
    assertThat(takeover.outage(List.of(before, new Row(110, 400), new Row(400, 650), after)))
        .hasNanos(350);
  }
}
