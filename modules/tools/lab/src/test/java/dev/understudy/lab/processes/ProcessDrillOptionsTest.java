package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.Verdict;
import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import dev.understudy.drills.ProcessDrill.Plan;
import dev.understudy.drills.ProcessDrill.Report;
import dev.understudy.service.ProcessProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ProcessDrillOptionsTest {
  private static final String STALL = "replace athens: no member leads after 10 s";
  private static final Report STALLED = new Report(List.of(), 9, List.of(), List.of(STALL, STALL));
  private static final Report SMOOTH = new Report(List.of(), 9, List.of(), List.of());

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
        .extracting(JsonNode::asString)
        .containsExactly(STALL, STALL);
    assertThat(json(SMOOTH).toString()).contains("\"repeats\":0,\"repeatReasons\":[]");
  }

  @ParameterizedTest
  @DisplayName("A wrong key fails unless the mode allows it, and what was not judged is unknown")
  @CsvSource({
    "9, false, false, false, 0, holds: none of 9 acknowledged writes was lost",
    "9, true, false, false, 1, DOES NOT HOLD: 1 keys are wrong",
    "9, true, true, false, 1, DOES NOT HOLD: 1 keys are wrong",
    "9, true, false, true, 0, this mode may lose acknowledged writes",
    "9, false, true, false, 3, unknown: too long",
    "9, false, true, true, 3, unknown: too long",
    "0, false, false, false, 3, unknown: no acknowledged write could be checked",
    "0, true, false, false, 1, DOES NOT HOLD: 1 keys are wrong"
  })
  void verdicts(
      long acknowledged, boolean isWrong, boolean gaveUp, boolean mayLose, int exit, String line) {
    List<Objection> violations = new ArrayList<>();
    if (isWrong) {
      violations.add(Objection.broken("key 'a' is not linearizable"));
    }
    if (gaveUp) {
      violations.add(Objection.of(new Verdict.Unknown("too long")));
    }
    Report report = new Report(List.of(), acknowledged, new Objections(violations), List.of());
    assertThat(ProcessDrillOptions.text(report, mayLose).lines())
        .last()
        .asString()
        .startsWith(line);
    assertThat(ProcessDrillOptions.judgement(report, mayLose).exit()).isEqualTo(exit);
    assertThat(json(report).path("violations")).hasSize(isWrong ? 1 : 0);
    assertThat(json(report).path("unknown").isEmpty()).isEqualTo(!gaveUp && acknowledged > 0);
  }
}
