package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.understudy.drills.ProcessDrill.Plan;
import dev.understudy.drills.ProcessDrill.Report;
import dev.understudy.service.ProcessProtocol;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ProcessDrillOptionsTest {
  private static final String STALL = "replace athens: no member leads after 10 s";
  private static final Report STALLED = new Report(List.of(), 9, List.of(), List.of(STALL, STALL));
  private static final Report SMOOTH = new Report(List.of(), 9, List.of());

  private static JsonNode json(Report report) {
    Plan plan = new Plan(ProcessProtocol.RAFT, 1, 1, Duration.ofSeconds(1));
    return new ProcessDrillOptions().json(plan, "raft", report, false);
  }

  @Test
  @DisplayName("The text of a drill counts its repeats, and gives the reason of each")
  void repeatsInText() {
    assertThat(ProcessDrillOptions.text(STALLED, false).lines())
        .startsWith(
            "orders and reads repeated after a timeout: 2",
            "REPEATED " + STALL,
            "REPEATED " + STALL);
    assertThat(ProcessDrillOptions.text(SMOOTH, false))
        .contains("orders and reads repeated after a timeout: 0")
        .doesNotContain("REPEATED");
  }

  @Test
  @DisplayName("So does its JSON, which has both fields even if nothing was repeated")
  void repeatsInJson() {
    assertThat(json(STALLED).path("repeats").asInt()).isEqualTo(2);
    assertThat(json(STALLED).path("repeatReasons"))
        .extracting(JsonNode::asText)
        .containsExactly(STALL, STALL);
    assertThat(json(SMOOTH).toString()).contains("\"repeats\":0,\"repeatReasons\":[]");
  }
}
