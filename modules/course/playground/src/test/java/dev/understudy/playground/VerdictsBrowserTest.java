package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.editor.Chromium;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page says of losses, outages and missions. */
@Tag("browser")
class VerdictsBrowserTest {
  private static final String CART = "game=design-union&seed=1&order=seeded&offload=seeded&";

  private static Chromium browser;
  private static PlaygroundServer server;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    Blueprint cart = Blueprint.activeActive(new ConflictStrategy.Merge(VerdictsChaosTest::union));
    server =
        new PlaygroundServer(Guest.design("union", cart, ""), 0, Table.PATIENCE, Optional.empty());
    browser = new Chromium(folder.resolve("profile"));
    browser.show(1280, 800, "light");
    browser.open(server.address());
    see("title", "union");
  }

  @AfterAll
  static void close() {
    browser.close();
    server.close();
  }

  @Test
  @DisplayName("A toy that the peers have is not lost, whatever a wiped member last had in memory")
  void noFalseLoss() throws Exception {
    open(CART + "at=1500&moves=300:act:0,900:wipe:athens,920:act:3,920:restart:athens");
    assertThat(text("standing")).isEqualTo("Free play");
    assertThat(text("counters")).contains("0lost");
    assertThat(text("state")).contains("\"bear\"");
    assertThat(text("lanes")).contains("disk wiped").doesNotContain("crash");
  }

  @Test
  @DisplayName("A toy on no disk is lost, also while members are down")
  void noMissedLoss() throws Exception {
    open(CART + "at=1500&moves=100:crash:byzantium,100:crash:cyrene,300:act:0,600:wipe:athens,"
        + "700:restart:athens,700:restart:cyrene,900:act:3");
    assertThat(text("verdict")).contains("the bear is gone");
    assertThat(text("counters")).contains("1lost");
    assertThat(text("why")).isEmpty();
  }

  @Test
  @DisplayName("A read at a member that is starting waits for it")
  void readWhileStarting() throws Exception {
    open(CART + "at=500&moves=100:act:0");
    click("athens", "crash");
    see("actors", "crashed");
    click("athens", "restart", "read at athens");
    browser.press("PageDown");
    browser.press("PageDown");
    browser.until("/alice has read|Exception/.test(document.body.innerText)");
    assertThat(text("state")).contains("alice has read");
    assertThat(text("standing") + text("trouble")).isEqualTo("Free play");
  }

  @Test
  @DisplayName("The outage at a crashed replica ends when it runs again")
  void outageEnds() throws Exception {
    String moves = "&moves=100:act:1,300:crash:athens,400:act:0,1400:restart:athens";
    open("game=basket&at=1000" + moves);
    assertThat(text("counters")).contains("0.60 soutage now");
    open("game=basket&at=5000" + moves);
    assertThat(text("counters")).contains("noneoutage now", "1.01 slongest");
  }

  @Test
  @DisplayName("A repair holds only against moves that break the flawed design")
  void repairs() throws Exception {
    for (Mission mission : Mission.ALL) {
      String repair = "mission=" + mission.name() + "&game=" + mission.repair();
      open(repair + "&at=4000");
      assertThat(text("why")).as(mission.name()).contains("proves nothing");
      assertThat(text("standing")).isEqualTo("Your moves against the repair");
      open(repair + "&at=6600&moves=" + mission.solution());
      assertThat(text("standing"))
          .as(mission.name())
          .contains(mission.isWonByRepair() ? "Mission accomplished" : "The repair holds");
    }
  }

  @Test
  @DisplayName("The last mission goes on through each switch, and is won when no harm is left")
  void switchesParts() throws Exception {
    open("mission=wrong-parts&at=7000&moves=1000:partition:cyrene:athens_byzantium,2700:heal");
    assertThat(text("standing")).contains("The design is broken");
    click("quorum");
    see("standing", "Your moves beat this design too");
    assertThat(browser.evaluate("document.cookie")).asString().doesNotContain("wrong-parts");
    click("epoch");
    see("standing", "Mission accomplished");
    assertThat(browser.evaluate("document.cookie")).asString().contains("wrong-parts");
  }

  @Test
  @DisplayName("Moves at any fraction of a millisecond can be replayed against the repair")
  void fractions() throws Exception {
    open("mission=unsynced-write&at=830.06");
    click("athens", "crash");
    see("counters", "2lost");
    click("athens", "restart", "real time");
    browser.click("#play");
    see("standing", "Mission accomplished");
    click("same moves, repaired design");
    browser.until("trouble.textContent || title.textContent.includes('save, then answer')");
    assertThat(text("trouble")).isEmpty();
    for (int quarter = 0; quarter < 20; quarter++) {
      browser.press("PageDown");
    }
    see("standing", "The repair holds");
  }

  @Test
  @DisplayName("A mission is not won while a clause of its card is false")
  void clauses() throws Exception {
    open("mission=stuck-failover&at=3000&moves=600:crash:athens,965:pause:orchestrator");
    assertThat(text("standing") + text("why")).contains("Mission 10 of", "is paused");
    open("mission=lost-item&at=1500&moves=958:pause:athens,963:act:0,993:act:5,1393:heal");
    assertThat(text("standing") + text("counters")).contains("Mission 14 of", "0lost");
    String sync = "mission=wrong-parts&game=sync-bully-epoch&at=6800"
        + "&moves=1000:partition:cyrene:athens_byzantium,";
    open(sync + "2750:crash:cyrene");
    assertFlawed("neither the log nor the storage", "alice is still waiting");
    open(sync.replace("sync", "quorum") + "2600:heal,2750:manual");
    assertThat(text("why")).contains("alice has stopped");
  }

  @Test
  @DisplayName("A design that keeps the mission's promise and breaks another is not green")
  void otherHarm() throws Exception {
    open("mission=stale-backup&game=backup-archive&at=6400"
        + "&moves=1000:wipe:vault,2200:wipe:athens,2350:heal");
    assertFlawed("no restore loses ten writes", "8 writes are gone");
    open("mission=stalled-writes&game=replication&at=6600&moves=500:pause:cyrene,"
        + "2000:partition:athens:byzantium_cyrene,2400:crash:athens,2400:resume:cyrene,2500:act:0");
    assertFlawed("knows of a majority", "3 writes are gone");
    open("mission=stuck-failover&game=failover&at=6000"
        + "&moves=400:crash:power,600:pause:athens,2000:resume:athens");
    assertFlawed("waits 2 s for its fence", "overwrote a checkpoint");
  }

  @Test
  @DisplayName(
      "After random moves a design is green only if its disks and its history show no harm")
  void randomTrials() throws Exception {
    for (int seed = 1; seed <= Integer.getInteger("understudy.chaos.seeds", 1); seed++) {
      for (Mission mission : Mission.ALL) {
        try (RandomPlayer player = MissionsChaosTest.trial(mission, 100 + seed)) {
          open(player.link());
          Oracle run = new Oracle(player);
          boolean hasHarm =
              !run.lost.isEmpty() || run.isOverwritten() || run.history.hasEndlessOutage(run.now);
          String outcome = (String) browser.evaluate("mission.className");
          assertThat(text("trouble")).as(player.link()).isEmpty();
          if (hasHarm) {
            assertThat(outcome).as(player.link()).isIn("broken", "flawed");
          } else if (!run.history.acknowledged.isEmpty()) {
            assertThat(outcome).as(player.link()).isNotEqualTo("flawed");
          }
        }
      }
    }
  }

  @Test
  @DisplayName("With a leader, the writes of three wiped disks are lost on a paused page")
  void wipedDisks() throws Exception {
    open("game=quorum-raft-epoch&at=1700.25&moves=1400:manual");
    for (String member : List.of("athens", "byzantium", "cyrene")) {
      assertThat(text("counters")).contains("acknowledged0lost");
      click(member, "wipe the disk");
      see("lines", "wipe the disk of " + member);
    }
    assertThat(text("counters")).containsPattern("^(\\d+)acknowledged\\1lost");
    assertThat(text("standing")).contains("A promise is broken at 1.70 s");
  }

  private static void assertFlawed(String kept, String broken) throws Exception {
    assertThat(browser.evaluate("mission.className")).isEqualTo("flawed");
    assertThat(text("verdict")).containsSubsequence("Kept so far", kept, "But", broken);
  }

  @Test
  @DisplayName("A phone shows a start, the moves ahead, and the win next to Play")
  void phone() throws Exception {
    browser.show(390, 700, "light");
    try {
      open("mission=unsynced-write&at=1050&moves=900:crash:athens,1050:restart:athens,1900:heal");
      assertThat(text("why")).contains("athens is starting. Press Play");
      assertThat(browser.evaluate("moves.children.length")).isEqualTo(3);
      assertThat(browser.evaluate("play.getBoundingClientRect().bottom <= innerHeight"))
          .as("Play and Pause are on the first screen")
          .isEqualTo(true);
      browser.evaluate("speeds.scrollIntoView({ block: 'center' })");
      click("real time");
      browser.click("#play");
      see("standing", "Mission accomplished");
      assertThat(
              browser.evaluate(
                  "[standing, play].map(it => it.getBoundingClientRect()).every(it => it.top >= 0 && it.bottom <= innerHeight)"))
          .isEqualTo(true);
    } finally {
      browser.evaluate("scrollTo(0, 0)");
      browser.show(1280, 800, "light");
    }
  }

  /** Goes by way of another scene, so that no test sees what the last one left. */
  private static void open(String link) throws Exception {
    browser.evaluate("location.hash = 'game=basket&at=77'");
    see("clock", "0.077");
    browser.evaluate("location.hash = '" + link + "'");
    browser.until("!clock.textContent.includes('0.077')");
  }

  private static String text(String id) throws Exception {
    return (String) browser.evaluate("document.getElementById('" + id + "').textContent");
  }

  private static void see(String id, String text) throws Exception {
    browser.until("document.getElementById('" + id + "')?.textContent.includes('" + text + "')");
  }

  private static void click(String... names) throws Exception {
    for (String name : names) {
      browser.click("[data-name=\"" + name + "\"]");
    }
  }
}
