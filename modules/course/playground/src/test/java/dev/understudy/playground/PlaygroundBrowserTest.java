package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.editor.Chromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The page in a browser. With {@code -Dunderstudy.pictures=FOLDER} it also takes a picture of each mission. */
@Tag("browser")
class PlaygroundBrowserTest {
  @TempDir
  private static Path folder;

  private static Chromium browser;
  private static PlaygroundServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new PlaygroundServer(Guest.node(save("")), 0, Table.PATIENCE, Optional.empty());
    browser = new Chromium(folder.resolve("profile"));
    browser.show(1440, 810, "light");
    browser.open(server.address());
    see("title", "Mine");
  }

  @AfterAll
  static void close() {
    browser.close();
    server.close();
  }

  private static Path save(String code) throws IOException {
    return Files.writeString(folder.resolve("Mine.java"), Table.node(code));
  }

  /** Goes by way of another scene, so that no test sees what the last one left. */
  private static void open(String link) throws Exception {
    browser.evaluate("location.hash = 'game=basket&at=77'");
    see("clock", "0.077");
    browser.evaluate("location.hash = '" + link + "'");
    browser.until("!clock.textContent.includes('0.077')");
  }

  private static void see(String id, String text) throws Exception {
    browser.until("document.getElementById('" + id + "')?.textContent.includes('" + text + "')");
  }

  private static void click(String... names) throws Exception {
    for (String name : names) {
      browser.click("[data-name=\"" + name + "\"]");
    }
  }

  @Test
  @DisplayName("A mission is won with the mouse, and the repair withstands the same moves")
  void mouse() throws Exception {
    open("mission=lost-write&at=500");
    click("athens", "cut from its peers");
    browser.press("PageDown");
    see("clock", "0.750");
    click("athens", "crash", "real time", "promote a replica");
    browser.type(" "); // plays, and does not press the last button again
    see("standing", "Mission accomplished");
    click("same moves, repaired design");
    see("title", "quorum");
    click("real time");
    see("standing", "The repair holds");
    see("counters", "0lost");
  }

  @Test
  @DisplayName("Each switch of a blueprint changes one part and keeps the moves, also in the link")
  void parts() throws Exception {
    open("game=async-bully-unfenced&at=3000&moves=600:partition:cyrene:athens_byzantium");
    click("quorum");
    see("title", "quorum, bully, unfenced");
    see("verdict", "overwrote");
    click("epoch");
    see("title", "quorum, bully, epoch");
    click("Raft");
    see("title", "quorum, Raft, epoch");
    browser.until("/quorum-raft-epoch/.test(location.hash) && /partition/.test(location.hash)");
  }

  @Test
  @DisplayName("The keyboard makes a move and steps, and Back undoes the move")
  void keyboard() throws Exception {
    open("game=bully&at=500");
    browser.evaluate("document.querySelector('[data-name=ephesus]').focus()");
    browser.press("Enter");
    browser.type("\r");
    see("actors", "crashed");
    browser.until("document.activeElement.dataset.name === 'ephesus'");
    browser.evaluate("history.back()");
    see("actors", "coordinator");
    browser.press("ArrowLeft");
    see("clock", "0.4");
  }

  @Test
  @DisplayName("A screen reader hears a crash and the election after it, and what is committed")
  void announcements() throws Exception {
    open("game=raft&at=1000");
    browser.evaluate("document.querySelector('#targets [aria-label*=leader]').focus()");
    String leader = (String) browser.evaluate("document.activeElement.dataset.name");
    browser.type(" "); // opens the node, and does not play
    click("crash");
    see("news", "At 1.000 s. You: crash " + leader);
    click("real time");
    browser.click("#play");
    see("news", "is now leader, term");
    assertThat(browser.evaluate("news.textContent")).asString().doesNotContain("crash");
    browser.until("/, committed/.test(state.textContent)");
  }

  @Test
  @DisplayName(
      "With reduced motion a run waits for Play, and messages show only while it is paused")
  void reducedMotion() throws Exception {
    browser.reduceMotion();
    try {
      open("game=raft");
      assertThat(browser.evaluate("play.textContent")).isEqualTo("Play");
      open("game=replication&at=410");
      click("1/200");
      String moving = "document.querySelectorAll('.flight, .timer').length";
      assertThat(browser.evaluate(moving)).isNotEqualTo(0);
      browser.click("#play");
      see("play", "Pause");
      assertThat(browser.evaluate(moving)).isEqualTo(0);
      click("1/20");
    } finally {
      browser.show(1440, 810, "light");
    }
  }

  @Test
  @DisplayName("Dialogs drop a message, partition the nodes, and give the run as Java")
  void dialogs() throws Exception {
    open("game=replication&at=410");
    click("athens ↔ cyrene", "drop Append to cyrene", "partition");
    browser.click("[name=cyrene][value=left]");
    click("cut left from right");
    see("lines", "partition cyrene | athens, byzantium");
    browser.click("#export");
    see("content", "new ClusterProbe(cluster).drop(");
  }

  @Test
  @DisplayName("Show me plays the solution, and every mission shows its win")
  void missions() throws Exception {
    open("mission=fast-clock&at=100");
    click("show me");
    see("standing", "Mission accomplished");
    String pictures = System.getProperty("understudy.pictures");
    for (Mission mission : Mission.ALL) {
      open("mission=" + mission.name() + "&at=3900&moves=" + mission.solution());
      see("standing", mission.isWonByRepair() ? "The design is broken" : "Mission accomplished");
      if (pictures != null) {
        browser.photograph(Path.of(pictures, mission.name() + ".png"));
      }
    }
  }

  @Test
  @DisplayName(
      "The buttons that a hint names are on the page, and make the moves that HintsTest plays")
  void hints() throws Exception {
    try (Table table = new Table()) {
      for (Mission mission : Mission.ALL) {
        open("mission=" + mission.name() + "&at=700");
        see("title", mission.title());
        int made = 0;
        for (Instructions.Step step : new Instructions(table, mission, mission.hint()).steps) {
          if (step instanceof Instructions.Clicks clicks) {
            for (String selector : clicks.selectors()) {
              browser.until("document.querySelector('" + selector + "')");
              browser.click(selector);
            }
            browser.until("document.querySelectorAll('#lines .yours').length === " + ++made);
            String link = (String) browser.evaluate("location.hash");
            assertThat(link.substring(link.lastIndexOf("700:") + 4).split("[:_]", -1))
                .containsExactlyInAnyOrder(clicks.move().split("[:_]", -1));
          }
        }
      }
    }
  }

  @Test
  @DisplayName("A link records the wake order and the offload time")
  void wakeOrder() throws Exception {
    open("game=bully&at=900&moves=500:pause:athens");
    assertThat(rememberedLink()).contains("seed=1&order=seeded&offload=seeded&at=900");
    open("game=bully&order=messages-first&at=900");
    assertThat(rememberedLink()).contains("seed=1&order=messages-first&offload=seeded&at=900");
  }

  private static String rememberedLink() throws Exception {
    return (String) browser.evaluate("timeline.onpointerup(), location.hash");
  }

  @Test
  @DisplayName(
      "A hint comes in three steps and stays after Start over; a lecturer writes and times out")
  void explains() throws Exception {
    open("mission=double-vote&at=600");
    see("legend", "t1 marks term 1");
    for (String text : List.of("Which term", "hold one of them back", "Half speed")) {
      click("hint");
      see("hint", text);
    }
    click("athens");
    see("heading", "athens");
    assertThat(browser.evaluate("""
        document.getElementById('dialog').getBoundingClientRect().top
          > document.getElementById('hint').getBoundingClientRect().bottom
        """)).as("the menu is below the hint").isEqualTo(true);
    click("time out");
    see("actors", "pre-candidate");
    see("why", "Not yet: all nodes remember term 1");
    click("send one write");
    see("acts", "let alice write");
    browser.click("#again");
    see("acts", "stop alice");
    see("hint", "Half speed");
  }

  @Test
  @DisplayName(
      "Without a guest the page opens on the first mission, and a recording plays from a disk")
  void otherPages() throws Exception {
    Mission mission = Mission.named("lost-write").orElseThrow();
    for (var file : RecordedMissions.files(List.of(mission)).entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    try (PlaygroundServer plain =
        new PlaygroundServer(Guest.none(), 0, Table.PATIENCE, Optional.empty())) {
      browser.open(plain.address());
      see("standing", "Mission 1 of");
      browser.open(URI.create(folder.resolve("index.html").toUri() + "#mission=lost-write"));
      see("title", mission.title());
      see("standing", "Mission accomplished"); // on its own page, it plays without a click
      see("introduction", "./lab play lost-write");
      see("introduction", "A circle is a server");
      browser.press("Home");
      see("standing", "A recorded run");
      assertThat((String) browser.evaluate("document.body.innerText"))
          .doesNotContain(mission.task());
      browser.press("ArrowRight");
      see("clock", "0.010");
      click("real time");
      browser.type(" ");
      see("standing", "Mission accomplished");
      browser.press("End");
      browser.until(
          "twin.shadowRoot.getElementById('standing').textContent.includes('repair holds')");
    } finally {
      browser.open(server.address());
      see("title", "Mine");
    }
  }

  @Test
  @DisplayName("A learner's values stay text, and a save shows its error or its new code")
  void ownNode() throws Exception {
    open("game=yours&at=900");
    see("state", "<img src=x>");
    assertThat(browser.evaluate("document.querySelector('.cell text').textContent"))
        .isEqualTo("x=100");
    assertThat(browser.evaluate("document.querySelectorAll('img, #lines b').length"))
        .isEqualTo(0);
    save("nonsense");
    see("trouble", "Mine.java:7: error");
    save("motto = \"mended\";");
    see("state", "mended");
    assertThat(browser.evaluate("trouble.textContent")).isEqualTo("");
  }

  @Test
  @DisplayName("The page goes back to a scene that it has shown without waiting for the server")
  void goesBack() throws Exception {
    open("game=raft&at=500");
    browser.press("PageDown");
    see("clock", "0.750");
    browser.evaluate(
        "window.quick = fetch; fetch = (...all) => new Promise(go => addEventListener('online', go)).then(() => quick(...all))");
    browser.press("PageUp");
    see("clock", "0.500");
    browser.evaluate("fetch = quick; dispatchEvent(new Event('online'))");
  }

  @Test
  @DisplayName("A reload keeps a moment that a key has reached, and Back restores the old future")
  void history() throws Exception {
    open("game=bully&at=500.25");
    browser.press("PageDown");
    browser.press("PageDown");
    see("clock", "1.000");
    browser.press("PageUp");
    assertThat(browser.evaluate("location.hash")).asString().contains("at=750.25");
    browser.reload();
    see("clock", "0.750");
    click("ephesus", "crash");
    see("actors", "crashed");
    browser.evaluate("history.back()");
    browser.until("!actors.textContent.includes('crashed') && timeline.ariaValueMax === '1000.25'");
    browser.press("End");
    see("clock", "1.000");
  }

  @Test
  @DisplayName(
      "When the server is back, the page says so no more, and shows the moment it asked for")
  void serverReturns() throws Exception {
    try {
      int port;
      try (var first = new PlaygroundServer(Guest.none(), 0, Table.PATIENCE, Optional.empty())) {
        port = first.address().getPort();
        browser.open(URI.create(first.address() + "#game=bully&at=500"));
        see("clock", "0.500");
      }
      browser.press("PageDown");
      see("trouble", "does not answer");
      try (var _ = new PlaygroundServer(Guest.none(), port, Table.PATIENCE, Optional.empty())) {
        see("clock", "0.750");
        assertThat(browser.evaluate("trouble.textContent")).isEqualTo("");
      }
    } finally {
      browser.open(server.address());
      see("title", "Mine");
    }
  }

  static boolean measures() {
    return Boolean.getBoolean("understudy.measure") || Boolean.getBoolean("understudy.exhaustive");
  }

  @Test
  @DisplayName("A win is still listed when the page is loaded again")
  void winsAreKept() throws Exception {
    open("mission=unsynced-write&at=3000&moves=890:crash:athens,1050:restart:athens");
    see("standing", "Mission accomplished");
    browser.open(URI.create("about:blank"));
    browser.open(server.address());
    see("title", "Mine");
    browser.click("#choose");
    see("content", "1 · Backup and restore · won");
  }

  @Test
  @EnabledIf("measures")
  @DisplayName("Prints how long moves and going back take at the end of the longest run")
  void latencies() throws Exception {
    for (String game : List.of("raft", "failover-lease")) {
      open("game=" + game + "&at=59500");
      System.out.println("playground, " + game + ": "
          + browser.evaluate("""
          (async () => {
            const click = name => () => document.querySelector(`[data-name="${name}"]`).dispatchEvent(new Event('click'));
            const press = key => () => timeline.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
            const [pause, times] = [%s, {}];
            const timed = async (what, element, action) => {
              await new Promise(go => setTimeout(go, pause));
              const [before, start] = [element.textContent, performance.now()];
              action();
              while (element.textContent === before) await new Promise(requestAnimationFrame);
              (times[what] ??= []).push(Math.round(performance.now() - start));
            };
            for (let round = 0; round < 11; round++) {
              await timed('back to a new moment', clock, press('PageUp'));
              await timed('forward', clock, press('PageDown'));
              await fetch('/menu'); // waits for the last scene, but not for the spare runs
              click('athens')();
              await timed('a move', actors, click('crash'));
              await timed('back to a seen moment', clock, press('PageUp'));
              await fetch('/menu');
            }
            return Object.entries(times).map(([what, all]) => `${what} ${all.sort((a, b) => a - b)[5]} (${all[10]})`).join(', ');
          })()""".formatted(Integer.getInteger("understudy.pause", 500)))
          + "; milliseconds, median (slowest) of 11");
    }
  }
}
