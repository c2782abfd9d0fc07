package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MissionsTest {

  @AutoClose
  private final Table table = new Table();

  static Stream<String> missions() {
    return Mission.ALL.stream().map(Mission::name);
  }

  /** The moves test the repair only if they hit nodes in the same roles. */
  private List<String> leadersBeforeMoves(Mission mission, String game) {
    String link = "game=%s&nodes=%s&seed=%s&at=%s"
        .formatted(game, mission.nodes(), mission.seed(), mission.solution().split(":")[0]);
    return table.scene(link).actors().stream()
        .filter(Scene.Actor::leads)
        .map(Scene.Actor::name)
        .toList();
  }

  private Scene play(Mission mission, String game, int seed, String moves) {
    return table.scene("mission=%s&game=%s&nodes=%s&seed=%s&at=6400&moves=%s"
        .formatted(mission.name(), game, mission.nodes(), seed, moves));
  }

  @ParameterizedTest
  @MethodSource("missions")
  @DisplayName(
      "The solution wins, doing nothing does not, and the repair holds and serves its clients")
  void solution(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    Verdict won =
        play(mission, mission.game(), mission.seed(), mission.solution()).verdict();
    assertThat(won).as(name).isNotNull().returns(false, Verdict::isError);
    assertThat(play(mission, mission.game(), mission.seed(), "").verdict())
        .as(name)
        .isNull();

    assertThat(leadersBeforeMoves(mission, mission.repair()))
        .as(name)
        .isEqualTo(leadersBeforeMoves(mission, mission.game()));
    Scene repaired = play(mission, mission.repair(), mission.seed(), mission.solution());
    assertThat(repaired.verdict()).as(name).isNull();
    assertThat(repaired.lines())
        .as(name)
        .noneMatch(line -> line.text().contains("no effect") && !line.text().contains("power"));
    assertThat(repaired.writes().lost()).as(name).isEmpty();
    assertThat(repaired.writes().outages())
        .as(name)
        .noneMatch(outage -> outage.to() == repaired.at());
  }

  @ParameterizedTest
  @MethodSource("missions")
  @Tag("thorough")
  @DisplayName("No seed wins without a move, and none beats the repair")
  void otherSeeds(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    for (int seed = 2; seed <= 10; seed++) {
      assertThat(play(mission, mission.game(), seed, "").verdict())
          .as("%s, seed %s", name, seed)
          .isNull();
      assertThat(play(mission, mission.repair(), seed, mission.solution()).verdict())
          .as("%s, seed %s", name, seed)
          .isNull();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "stale-backup 900:wipe:athens,1050:restart:athens",
        "stalled-writes 500:crash:athens",
        "stalled-writes 500:pause:cyrene,1200:heal",
        "false-alarm 500:pause:cyrene",
        "false-alarm 500:pause:cyrene,790:heal",
        "two-coordinators 500:crash:ephesus",
        "stuck-failover 600:crash:athens",
        "defeat-lease 1000:partition:athens:byzantium_cyrene_observer_orchestrator_lock",
        "lost-item 200:act:0,600:act:5"
      })
  @DisplayName("A near miss does not win")
  void nearMiss(String name, String moves) {
    Mission mission = Mission.named(name).orElseThrow();
    assertThat(play(mission, mission.game(), mission.seed(), moves).verdict()).isNull();
  }
}
