package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MissionsTest {
  /** Moves after which a node throws, because its leader lacks a committed entry. */
  static final String STALE_LEADER =
      "500:isolate:athens,900:slow:cyrene,1000:crash:byzantium,1100:reconnect:athens";

  @AutoClose
  private final Table table = new Table();

  static Stream<String> missions() {
    return Mission.ALL.stream().map(Mission::name);
  }

  /** The moves test the repair only if they hit nodes in the same roles. */
  private List<String> leadersBeforeMoves(Mission mission, String game) {
    String link = "game=%s&nodes=%s&seed=%s&order=seeded&at=%s"
        .formatted(game, mission.nodes(), mission.seed(), mission.solution().split(":")[0]);
    return table.scene(link).actors().stream()
        .filter(Scene.Actor::leads)
        .map(Scene.Actor::name)
        .toList();
  }

  private Scene play(Mission mission, String game, int seed, String moves) {
    return table.scene("mission=%s&game=%s&nodes=%s&seed=%s&order=seeded&at=6400&moves=%s"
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
    assertThat(repaired.harms()).as(name).isEmpty();
    assertThat(repaired.lines())
        .as(name)
        .noneMatch(line -> line.text().contains("no effect") && !line.text().contains("power"));
    assertThat(repaired.writes().lost()).as(name).isEmpty();
    assertThat(repaired.writes().outages())
        .as("%s: no outage outlasts the recording", name)
        .allMatch(outage -> outage.to() < won.at() + RecordedMissions.AFTERMATH_MILLIS);
  }

  @ParameterizedTest
  @MethodSource("missions")
  @Tag("thorough")
  @Tag("exhaustive")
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

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "unsynced-write|1000|900:crash:athens|lost 3 acknowledged writes, but athens is still down. Restart it",
        "unsynced-write|1050|900:crash:athens,1050:restart:athens|athens is starting. Press Play",
        "stale-backup|8000|900:wipe:athens,950:restart:athens,2400:wipe:athens,2450:restart:athens,3900:wipe:athens,3950:restart:athens,5400:wipe:athens,5450:restart:athens|in several restores",
        "stalled-writes|4000|400:manual,600:crash:athens,700:act:0|Send one",
        "unsynced-write|900|530:crash:athens|every acknowledged write is on the disk",
        "unsynced-write|900|600:ahead:athens|its disk lacks 3 acknowledged writes",
        "lost-disk|1000|900:wipe:athens|but athens is still down",
        "lost-disk|1000|900:crash:athens|every acknowledged write is on the disk",
        "lost-disk|2000|800:cut:athens:vault,900:wipe:athens,950:restart:athens|waiting for its backup",
        "stale-backup|1000|900:wipe:athens|a restore will lose only 3",
        "stale-backup|3000|900:wipe:athens,1050:restart:athens|you have lost only 3",
        "lost-write|2000|500:crash:athens,600:act:0|a follower has every acknowledged write",
        "lost-write|900|500:crash:athens,600:act:0|a majority has answered",
        "lost-write|900|500:partition:athens:byzantium_cyrene|neither has been promoted",
        "lost-write|3000|500:crash:athens,500:crash:cyrene,600:act:0|the operator is still asking",
        "lost-write|2000|350:partition:athens_alice:byzantium_cyrene,850:act:0|Alice is cut off",
        "lost-write|2000|350:partition:athens_alice:byzantium_cyrene_operator,850:act:0|old leader still answers",
        "stalled-writes|3000|500:crash:athens|no leader is working",
        "stalled-writes|1200|500:pause:cyrene|Keep her waiting for 1 s",
        "stalled-writes|3000|500:pause:cyrene,500:pause:byzantium|no majority",
        "stalled-writes|3000|500:pause:cyrene,1200:heal|does not wait",
        "stalled-writes|3000|400:manual,600:pause:cyrene|Send one",
        "stalled-writes|4000|400:manual,600:pause:cyrene,700:crash:athens,750:restart:athens|Send one",
        "false-alarm|3000|0:pause:athens,200:heal|has heard a heartbeat",
        "false-alarm|3000|500.5:pause:cyrene,1001.5:heal|no hiccup",
        "stuck-failover|3000|600:crash:athens,965:pause:orchestrator|it waits for you",
        "lost-item|1500|958:pause:athens,963:act:0,993:act:5,1393:heal|you have removed milk",
        "lost-item|3000|100:cut:athens:byzantium,200:act:5,300:act:5,400:act:0,600:heal|you have removed milk",
        "lost-item|3000|50:act:0,100:act:2,200:cut:athens:byzantium,400:act:0,600:act:4,1000:heal|you have removed milk",
        "false-alarm|900|500:pause:cyrene,550:heal|has heard a heartbeat",
        "false-alarm|750|500:pause:cyrene|an election has begun",
        "false-alarm|3000|500:pause:cyrene|no hiccup",
        "false-alarm|3000|500:pause:cyrene,1020:heal|no hiccup",
        "two-coordinators|3000|500:crash:ephesus|only delphi leads",
        "two-coordinators|550|500:crash:ephesus|nobody leads",
        "double-vote|2000|600:crash:athens,700:restart:athens|remember term 1",
        "double-vote|2000|600:crash:athens,600:crash:cyrene|Crashed nodes do not vote",
        "stale-leader|2000|500:ahead:athens|every node has every",
        "stale-leader|2000|500:isolate:athens|athens is behind, but the leader is byzantium",
        "stale-leader|2000|500:isolate:athens,1000:crash:byzantium|has not won an election",
        "stuck-failover|3000|600:crash:athens|the power switch has answered",
        "stuck-failover|3000|600:crash:power|no suspicion",
        "stuck-failover|2000|400:crash:power,600:crash:athens|has waited 1.0 s",
        "split-brain|3000|600:cut:athens:observer|has promoted it again",
        "split-brain|3000|600:crash:athens|the old leader is down",
        "split-brain|3000|600:isolate:athens|cannot reach the storage",
        "split-brain|3000|600:pause:athens|until you resume it",
        "split-brain|3000|600:partition:athens:observer_orchestrator|has stepped down",
        "split-brain|3000|600:cut:athens:cyrene|no suspicion",
        "defeat-lease|3000|1000:partition:athens:byzantium_cyrene_observer_orchestrator_lock|lease has ended",
        "wrong-parts|3000|600:crash:cyrene|no checkpoint is overwritten",
        "wrong-parts|3000|600:partition:cyrene:athens_byzantium|old leader still answers",
        "wrong-parts|3000|600:partition:cyrene:athens_byzantium,900:crash:cyrene|a write is lost, but",
        "wrong-parts|3000|400:manual,600:partition:cyrene:athens_byzantium|alice has missed no",
        "fast-clock|3000|500:crash:athens|all clocks agree",
        "fast-clock|3000|400:manual,500:ahead:athens|alice has stopped",
        "lost-item|3000|200:act:0,600:act:4|both baskets are the same",
        "lost-item|3000|100:cut:athens:byzantium,200:act:0,600:act:4|have not merged"
      })
  @DisplayName("A near miss does not win, and one line says why")
  void nearMiss(String name, int at, String moves, String reason) {
    Scene scene = table.scene(link(Mission.named(name).orElseThrow(), at, moves));
    assertThat(scene.verdict()).isNull();
    assertThat(scene.whyNot()).contains(reason);
  }

  @ParameterizedTest
  @MethodSource("missions")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName(
      "Whatever the moves, a mission is won or says why not, and says nothing before the first")
  void alwaysExplains(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    Scene opening = table.scene(link(mission, 500, ""));
    assertThat(opening.whyNot()).isEmpty();
    List<String> nodes = opening.actors().stream().map(Scene.Actor::name).toList();
    List<String> machines = opening.actors().stream()
        .filter(actor -> actor.view() != null)
        .map(Scene.Actor::name)
        .toList();
    List<String> kinds = Stream.of(
            "crash:A",
            "wipe:A",
            "restart:A",
            "pause:A",
            "isolate:B",
            "slow:A",
            "timeout:A:election",
            "write",
            "automatic",
            "heal",
            "act:0")
        .filter(kind -> mission.forbidden().stream().noneMatch(kind::startsWith))
        .toList();
    RandomStream random = new RandomStream(1, name);
    for (int run = 0; run < Integer.getInteger("understudy.players", 3); run++) {
      String moves = "";
      for (int at = 0; at < 2000; at += random.nextInt(200)) {
        moves += at + ":"
            + random
                .pick(kinds)
                .replace("A", random.pick(machines))
                .replace("B", random.pick(nodes))
            + ",";
        Scene scene = table.scene(link(mission, at + random.nextInt(2), moves));
        assertThat(scene.whyNot().isEmpty()).as(moves).isEqualTo(scene.verdict() != null);
        assertThat(scene.verdict() != null && scene.verdict().isError())
            .as("%s %s", moves, scene.verdict())
            .isFalse();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"unsynced-write, 900", "lost-disk, 900", "lost-write, 1100"})
  @DisplayName("Between the last move and the win, no line denies the loss")
  void onTheWayToAWin(String name, int from) {
    Mission mission = Mission.named(name).orElseThrow();
    Scene scene = table.scene(link(mission, from, mission.solution()));
    for (int at = from; scene.verdict() == null && at < 4000; at += 5) {
      assertThat(scene.whyNot()).doesNotContain("has every", "needs answers");
      scene = table.scene(link(mission, at, mission.solution()));
    }
    assertThat(scene.verdict()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "two-coordinators 600:partition:athens_byzantium_cyrene:delphi_ephesus",
        "double-vote 600:partition:byzantium:athens_cyrene,620:crash:athens,640:crash:cyrene,700:restart:athens,720:restart:cyrene",
        "stale-leader " + STALE_LEADER,
        "defeat-lease 800:slow:athens,850:slow:athens,1000:partition:athens:byzantium_cyrene_observer_orchestrator_lock"
      })
  @DisplayName("The solutions in released links still win")
  void released(String name, String moves) {
    assertThat(table.scene(link(Mission.named(name).orElseThrow(), 4000, moves)).verdict())
        .isNotNull()
        .returns(false, Verdict::isError);
  }

  @Test
  @DisplayName("Even with a hybrid clock, a write that waited at a paused replica beats later ones")
  void lateWrite() {
    String link = "game=clocks-hybrid&at=1300&moves=212:pause:byzantium,900:manual,1212:heal";
    assertThat(table.scene(link).writes().lost()).isNotEmpty();
  }

  @Test
  @DisplayName("An item that a merge has dropped is lost, while the other replica still shows it")
  void droppedAtOneReplica() {
    Mission mission = Mission.named("lost-item").orElseThrow();
    String moves = "100:oneway:byzantium:athens,200:act:0,200:act:4";
    Scene scene = table.scene(link(mission, 1000, moves));
    assertThat(scene.verdict().words()).contains("lost milk");
    assertThat(Table.actor(scene, "athens").note()).contains("milk");
  }

  @Test
  @DisplayName("A leader that lacks a committed entry wins the mission, also if alice has stopped")
  void staleLeaderUnread() {
    Mission mission = Mission.named("stale-leader").orElseThrow();
    assertThat(table
            .scene(link(mission, 4000, mission.solution() + ",900:manual"))
            .verdict()
            .words())
        .contains("athens leads term");
  }

  @ParameterizedTest
  @CsvSource({
    "quorum-bully-unfenced, overwrote a checkpoint",
    "async-raft-unfenced, gone",
    "async-bully-stonith, gone",
    "async-bully-lease, gone",
    "async-bully-epoch, gone"
  })
  @DisplayName("No single part repairs the store of wrong parts")
  void onePartIsNotEnough(String game, String harm) {
    Mission mission = Mission.named("wrong-parts").orElseThrow();
    String link = "mission=wrong-parts&game=%s&seed=%s&at=4000&moves=%s"
        .formatted(game, mission.seed(), mission.solution());
    assertThat(table.scene(link).verdict().words()).contains(harm);
  }

  private static String link(Mission mission, int at, String moves) {
    return "mission=%s&game=%s&nodes=%s&seed=%s&order=seeded&at=%s&moves=%s"
        .formatted(mission.name(), mission.game(), mission.nodes(), mission.seed(), at, moves);
  }
}
