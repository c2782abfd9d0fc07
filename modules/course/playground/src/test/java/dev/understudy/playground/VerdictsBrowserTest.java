package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.editor.Chromium;
import java.nio.file.Path;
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
  @DisplayName("A phone shows a start, the moves ahead, and the win next to Play")
  void phone() throws Exception {
    browser.show(390, 700, "light");
    try {
      open("mission=unsynced-write&at=1050&moves=900:crash:athens,1050:restart:athens,1900:heal");
      assertThat(text("why")).contains("athens is starting. Press Play");
      assertThat(browser.evaluate("moves.children.length")).isEqualTo(3);
      browser.evaluate("play.scrollIntoView({ block: 'center' })");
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
