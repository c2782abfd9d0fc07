package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.NodeView;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.games.Game;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaygroundTest {
  static final String EVERY_MOVE =
      "300:pause:cyrene,300:ahead:athens,350.5:slow:byzantium,400:resume:cyrene,"
          + "410:drop:athens:cyrene:1,450:oneway:athens:cyrene,500:mend:athens:cyrene,520:wipe:cyrene,520:restart:cyrene,"
          + "600:clock:byzantium,610:behind:cyrene,650:isolate:alice,700:reconnect:alice,720:cut:athens:byzantium,"
          + "800:partition:athens:cyrene_operator,900:crash:athens,900:act:0,1500:heal";

  @AutoClose
  private final Table table = new Table();

  @Test
  @DisplayName("The news tell STONITH from a player's crash")
  void stonith() {
    String game = "game=failover-stonith&at=4000&moves=600:";
    assertThat(table.scene(game + "pause:athens").lines().toString())
        .containsOnlyOnce("STONITH: athens is switched off");
    assertThat(table.scene(game + "crash:athens").lines().toString()).doesNotContain("STONITH");
  }

  @Test
  @DisplayName("A link gives the same scene, whether it is played frame by frame or at once")
  void reproduces() {
    String link = "game=replication&moves=" + EVERY_MOVE + "&at=";
    for (int at = 0; at < 2000; at += 25) {
      table.scene(link + at);
      assertThat(table.scene(link + at + ".731").lines())
          .noneMatch(line -> line.text().contains("no effect"));
    }
    try (Table fresh = new Table()) {
      assertThat(table.scene(link + 2000)).isEqualTo(fresh.scene(link + 2000));
    }
  }

  @Test
  @DisplayName("A link has the seeded wake order unless it names the other")
  void wakeOrder() {
    String link = "game=bully&at=2000&moves=500:pause:athens,1500:resume:athens";
    assertThat(table.scene(link).hash())
        .isEqualTo(table.scene(link + "&order=seeded").hash())
        .isNotEqualTo(table.scene(link + "&order=messages-first").hash());
  }

  @Tag("thorough")
  @Test
  @DisplayName("A link has the seeded offload time unless it names the other, and so has its cell")
  void offloadTime(@TempDir Path folder) throws IOException {
    String node = Table.node("offload(() -> \"done\", job -> traceRole(job.result(), 1));");
    Path file = Files.writeString(folder.resolve("Mine.java"), node);
    String link = "game=yours&at=1000";
    try (Table own = new Table(Guest.node(file), Table.PATIENCE)) {
      assertThat(own.scene(link).hash())
          .isEqualTo(own.scene(link + "&offload=seeded").hash())
          .isNotEqualTo(own.scene(link + "&offload=fixed").hash());
      assertThat(own.playground.asJava(Link.parse(link))).contains("(OffloadTime.SEEDED)");
      assertThat(own.playground.asJava(Link.parse(link + "&offload=fixed")))
          .contains("(OffloadTime.FIXED)");
    }
  }

  @Test
  @DisplayName("A move in the past forks the run, and the old future can be had again")
  void forks() {
    Scene first = table.scene("game=bully&at=900");
    assertThat(Table.actor(table.scene("game=bully&at=900&moves=300:crash:ephesus"), "delphi")
            .leads())
        .isTrue();
    assertThat(table.scene("game=bully&at=900")).isEqualTo(first);
  }

  @Test
  @DisplayName("Going back continues a spare run, and gives the scene of a run from the start")
  void spares() {
    String link = "game=bully&moves=300:crash:ephesus,10000:heal,10200:pause:ephesus&at=";
    table.scene(link + 21_000);
    assertThat(slices()).as("20 s and 10 s in halves of a second").isEqualTo(60);
    for (String earlier : List.of(link + 20_500, link.replace("10200", "10100") + 10_900)) {
      try (Table fresh = new Table()) {
        assertThat(table.scene(earlier)).isEqualTo(fresh.scene(earlier));
      }
      assertThat(slices()).as("to replace the spare that was used").isPositive();
    }
  }

  private int slices() {
    int slices = 0;
    while (table.playground.prepare()) {
      slices++;
    }
    return slices;
  }

  @Test
  @DisplayName("A server that answers first shows the writes that are only in its memory")
  void unsyncedWrites() {
    NodeView athens =
        Table.actor(table.scene("game=backup-no-fsync&at=900"), "athens").view();
    assertThat(athens.log()).hasSize(8);
    assertThat(athens.commitIndex()).isEqualTo(5);
  }

  @Test
  @DisplayName("A move shows at its own moment")
  void moves() {
    String link = "game=replication&at=410&moves=";
    int flying = table.scene(link).flights().size();
    assertThat(table.scene(link).termWord()).isEqualTo("epoch");
    assertThat(table.scene(link + "410:drop:athens:cyrene:1").flights()).hasSize(flying - 1);
    assertThat(table.scene(link + "410:oneway:cyrene:athens").wires())
        .contains(new Scene.Wire("athens", "cyrene", false, true));
    assertThat(table.scene(link + "410:isolate:cyrene,410:mend:athens:cyrene").wires())
        .noneMatch(Scene.Wire::isCut);
    assertThat(Table.actor(table.scene(link + "410:ahead:athens,410:slow:athens"), "athens")
            .clock())
        .isEqualTo(" +1.0 s ×0.50");
  }

  @Test
  @DisplayName("A node that is made to time out campaigns at once, and so wins the first election")
  void timesOut() {
    for (String node : List.of("athens", "cyrene")) {
      String link = "game=raft&moves=20:timeout:" + node + ":election&at=";
      assertThat(Table.actor(table.scene(link + 20), node).view().role())
          .isEqualTo("pre-candidate");
      assertThat(Table.actor(table.scene(link + 140), node).leads()).isTrue();
    }
    assertThat(table.scene("game=raft&at=20&moves=20:timeout:athens:tea").lines())
        .anyMatch(line -> line.text().contains("no effect"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "replication", "raft", "failover", "clocks-hybrid"})
  @DisplayName(
      "A stopped alice sends exactly the writes that are asked for, until she may write again")
  void writesByHand(String game) {
    String link =
        "game=" + game + "&moves=600:manual,1500:write,2000:write,2000:write,3000:automatic&at=";
    int before = table.scene(link + 1000).writes().acknowledged().size();
    assertThat(table.scene(link + 1499).writes().acknowledged()).hasSize(before);
    assertThat(table.scene(link + 1500).flights())
        .anyMatch(flight -> flight.from().equals("alice"));
    assertThat(table.scene(link + 1999).writes().acknowledged()).hasSize(before + 1);
    Scene stopped = table.scene(link + 2999);
    assertThat(stopped.writes().acknowledged()).hasSize(before + 3);
    assertThat(stopped.writes().outages()).noneMatch(outage -> outage.to() > 1000);
    assertThat(stopped.writer()).isEqualTo("manual");
    assertThat(table.scene(link + 4000).writes().acknowledged()).hasSizeGreaterThan(before + 6);
  }

  @ParameterizedTest
  @CsvSource({
    "replication, 3, 350:partition:athens_alice:byzantium_cyrene",
    "replication-quorum, 3, 350:oneway:athens:byzantium",
    "replication-sync, 5, 350:partition:athens:byzantium_cyrene_delphi_ephesus",
    "replication, 3, 350:heal"
  })
  @DisplayName("The operator is there from the start, and replaces a leader that still answers")
  void promotes(String game, int nodes, String moves) {
    String link = "game=%s&nodes=%s&moves=%s,850:act:0&at=".formatted(game, nodes, moves);
    assertThat(table.scene(link + 0).actors()).anyMatch(actor -> actor.name().equals("operator"));
    assertThat(table.scene(link + 1500).actors())
        .filteredOn(Scene.Actor::leads)
        .singleElement()
        .matches(leader -> !leader.name().equals("athens"));
  }

  @Test
  @DisplayName("The operator keeps a leader without which it cannot know what was committed")
  void keepsLeader() {
    Scene scene = table.scene(
        "game=replication-quorum&at=4000&moves=300:cut:athens:cyrene,900:crash:byzantium,950:act:0,1600:heal");
    assertThat(scene.verdict()).isNull();
    assertThat(Table.actor(scene, "athens").leads()).isTrue();
  }

  @Test
  @DisplayName("Lost writes and the outage are those that the client saw")
  void ledger() {
    Scene.Writes writes = table
        .scene("game=replication&at=3000&moves="
            + Mission.named("lost-write").orElseThrow().solution())
        .writes();
    assertThat(writes.lost()).containsExactly(5, 6, 7, 8);
    assertThat(writes.outages()).singleElement().satisfies(outage -> {
      assertThat(outage.from()).isBetween(950.0, 1070.0);
      assertThat(outage.to()).isEqualTo(writes.acknowledged().get(9));
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"replication-quorum", "raft", "failover-epoch", "quorum-raft-epoch"})
  @DisplayName("With a leader, a write is lost at the moment at which its last disk is wiped")
  void lastDisk(String game) {
    String link = "game=" + game + "&nodes=3&at=1700.25&moves=1400:manual,"
        + "1700.25:crash:cyrene,1700.25:wipe:athens,1700.25:wipe:byzantium";
    assertThat(table.scene(link).writes().lost()).isEmpty();
    Scene scene = table.scene(link + ",1700.25:wipe:cyrene");
    assertThat(scene.writes().lost())
        .isNotEmpty()
        .containsExactlyElementsOf(scene.writes().acknowledged().keySet());
    assertThat(scene.verdict().at()).isEqualTo(1700.25);
  }

  @Test
  @DisplayName("A write whose only copy waits at a paused vault is lost only with that message")
  void backupInFlight() {
    String link = "game=backup&at=700&moves=400:manual,450:pause:vault,600:wipe:athens";
    assertThat(table.scene(link).writes().lost()).isEmpty();
    assertThat(table.scene(link + ",650:resume:vault").writes().lost()).isEmpty();
    assertThat(table.scene(link + ",700:crash:vault").writes().lost()).containsExactly(1, 2, 3, 4);
  }

  @Tag("thorough")
  @Test
  @DisplayName(
      "A learner's nodes have lost their writes when no memory and no saved record is left")
  void lastDiskOfLearner(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("Mine.java"), """
        import dev.understudy.cluster.*;
        public class Mine extends Node {
          record Text(String all) {}
          String all;
          protected void onStart() { all = load(Text.class).map(Text::all).orElse(""); }
          protected Handlers handlers() {
            return Handlers.of().on(ClientMessage.Request.class, (client, request) -> {
              reply(new ClientMessage.Done(request.sequence(), all));
              if (request.command() instanceof dev.understudy.storage.Command.Append it) {
                save(new Text(all += it.suffix()));
              }
            });
          }
        }
        """);
    String link = "game=yours&nodes=3&at=700&moves=400:manual,"
        + "700:crash:athens,700:crash:byzantium,700:crash:cyrene";
    try (Table own = new Table(Guest.node(file), Table.PATIENCE)) {
      assertThat(own.scene(link).writes().lost()).isEmpty();
      assertThat(own.scene(link + ",700:wipe:athens").writes().lost()).containsExactly(1, 2, 3, 4);
    }
  }

  @Test
  @DisplayName("The sum of two times is read as the moment that it stands for")
  void sumsOfTimes() {
    RandomStream random = new RandomStream(1, "times");
    for (int i = 0; i < 1000; i++) {
      int micros = random.nextInt(56_000_000);
      assertThat(Millis.parse(Double.toString(micros / 1e3 + 4000)))
          .as("%s µs", micros)
          .hasNanos(micros * 1000L + 4_000_000_000L);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "game=chess|there is no game",
        "game=raft&at=60001|60 s at most",
        "game=raft&at=-1|is not a time",
        "game=raft&nodes=4|only with [5, 3]",
        "game=raft&moves=5:crash|is not a move",
        "game=raft&mission=lost-write|is played in the games",
        "game=replication&mission=lost-write&at=9&moves=9:wipe:athens|you may not wipe"
      })
  @DisplayName("A wrong link is refused with the reason")
  void refuses(String link, String reason) {
    assertThatThrownBy(() -> table.scene(link))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName(
      "Random moves make no game throw, and break no repaired design while it keeps its disks")
  void randomMoves() {
    List<String> sound = List.of(
        "backup",
        "backup-archive",
        "replication-quorum",
        "replication-sync",
        "raft",
        "failover-epoch",
        "quorum-bully-epoch",
        "quorum-raft-epoch",
        "sync-bully-epoch",
        "sync-raft-epoch",
        "basket");
    for (Game game : Lessons.games()) {
      int seeds = game.parts().size() > 1 ? 3 : 12; // each part is in many games
      for (int seed = 1; seed <= seeds; seed++) {
        boolean wipes = seed % 3 == 0;
        String link =
            "game=" + game.name() + "&at=5000&seed=" + seed + "&moves=" + draw(game, seed, wipes);
        Verdict verdict = table.scene(link).verdict();
        if (verdict != null) {
          assertThat(verdict.isError() || (sound.contains(game.name()) && !wipes))
              .as("%s: %s", link, verdict)
              .isFalse();
        }
      }
    }
  }

  private String draw(Game game, int seed, boolean wipes) {
    RandomStream random = new RandomStream(seed, game.name());
    List<String> names = table.scene("game=" + game.name()).actors().stream()
        .filter(actor -> actor.view() != null)
        .map(Scene.Actor::name)
        .toList();
    List<String> kinds = List.of(
        "crash:A",
        "restart:A",
        "pause:A",
        "isolate:A",
        "ahead:A",
        "slow:A",
        "oneway:A:B",
        "drop:A:B:1",
        "heal",
        "heal",
        "act:0",
        "act:2",
        "act:4",
        wipes ? "wipe:A" : "heal");
    return Stream.generate(() -> random.nextInt(4000) + ":"
            + random.pick(kinds).replace("A", random.pick(names)).replace("B", random.pick(names)))
        .limit(25)
        .collect(Collectors.joining(","));
  }
}
