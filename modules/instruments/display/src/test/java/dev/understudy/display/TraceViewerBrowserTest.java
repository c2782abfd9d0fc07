package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The page in a browser. Each test adds a script that uses the page like a reader, and reports the
 * result.
 */
@Tag("browser")
class TraceViewerBrowserTest {
  private static final Pattern RESULT =
      Pattern.compile("<pre id=\"result\">(.*?)</pre>", Pattern.DOTALL);

  private static final String HANDS = """
      const seen = {};
      const press = (...keys) => keys.forEach((key) => scroller.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true })));
      const type = (text) => { byId('search').value = text; byId('search').dispatchEvent(new Event('input')); };
      const box = (where, text) => [...document.querySelectorAll('#' + where + ' label')].find((label) => label.textContent.trim().startsWith(text)).firstChild;
      const says = () => byId('says').textContent;
      %s
      const out = document.createElement('pre');
      out.id = 'result';
      out.textContent = JSON.stringify(seen);
      document.body.append(out);
      """;

  @TempDir
  Path folder;

  private JsonNode use(String page, String... options) throws Exception {
    Path file = Files.writeString(Files.createTempFile(folder, "page", ".html"), page);
    Matcher result = RESULT.matcher(Chromium.open(file, folder, options));
    assertThat(result.find()).as("the scripts of the page ran to their end").isTrue();
    String json = result.group(1).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    return JsonMapper.builder().build().readTree(json);
  }

  private JsonNode use(Trace trace, String script) throws Exception {
    return use(TraceViewer.html(
        trace, "a trace", Duration.ZERO, TraceViewer.MOST_EVENTS, HANDS.formatted(script)));
  }

  @Test
  @DisplayName("Keys step through the events, to both ends, and to notable events")
  void keys() throws Exception {
    JsonNode seen = use(Stories.splitBrain(), """
        press('Home', 'j', 'ArrowDown', 'k'); seen.second = chosen;
        press('End'); seen.last = chosen; seen.all = events.length;
        press('Home', ']', ']', ']', ']'); seen.fault = says();
        press('p'); seen.end = says();
        press('['); seen.back = events[chosen][KIND];
        """);
    assertThat(seen.path("second").asInt()).isEqualTo(1);
    assertThat(seen.path("last").asInt()).isEqualTo(seen.path("all").asInt() - 1);
    assertThat(seen.path("fault").asString()).contains("FAULT partition begins");
    assertThat(seen.path("end").asString()).contains("FAULT partition ends");
    assertThat(seen.path("back").asString()).isEqualTo("FaultBegan");
  }

  @Test
  @DisplayName("A click on a message shows its record, and a button leads to its other end")
  void click() throws Exception {
    JsonNode seen = use(Stories.splitBrain(), """
        const at = events.findIndex((event) => event[KIND] === 'Sent' && typeOf(event) === 'Append');
        choose(0);
        document.querySelector('[data-position="' + at + '"]').dispatchEvent(new MouseEvent('click', { bubbles: true }));
        seen.record = detail.querySelector('pre').textContent;
        seen.title = detail.querySelector('h2').textContent;
        detail.querySelector('button').click();
        seen.other = detail.querySelector('h2').textContent;
        seen.same = events[chosen][ID] === events[at][ID];
        seen.moment = detail.textContent;
        """);
    assertThat(seen.path("title").asString()).isEqualTo("Sent, athens");
    assertThat(seen.path("record").asString()).startsWith("Append[\n  term=1,\n");
    assertThat(seen.path("other").asString()).isEqualTo("Delivered, byzantium");
    assertThat(seen.path("same").asBoolean()).isTrue();
    assertThat(seen.path("moment").asString()).contains("leader, term 1");
  }

  @Test
  @DisplayName("Lanes, kinds and types of messages can be hidden and come back")
  void filters() throws Exception {
    JsonNode seen = use(Stories.heartbeats(), """
        seen.all = rows.length;
        box('types', 'Heartbeat').click(); seen.without = rows.filter((p) => typeOf(events[p]) === 'Heartbeat').length;
        box('kinds', 'Delivered').click(); seen.kinds = [...new Set(rows.map((p) => events[p][KIND]))];
        box('lanes', 'ephesus').click(); seen.names = names.textContent; seen.lanes = [...new Set(rows.map((p) => laneName(events[p][LANE])))];
        press('Escape'); seen.again = rows.length;
        """);
    assertThat(seen.path("without").asInt()).isZero();
    assertThat(seen.path("kinds").toString()).contains("Sent").doesNotContain("Delivered");
    assertThat(seen.path("names").asString()).contains("delphi").doesNotContain("ephesus");
    assertThat(seen.path("lanes").toString()).doesNotContain("ephesus");
    assertThat(seen.path("again").asInt()).isEqualTo(seen.path("all").asInt()).isPositive();
  }

  @Test
  @DisplayName("On a phone, the chosen event stays in view through steps and filters, with details")
  void phone() throws Exception {
    TraceBuilder trace = new TraceBuilder().nodes("athens", "byzantium", "cyrene");
    for (int i = 0; i < 500; i++) {
      trace.message(i, i + 0.7, i % 2 == 0 ? "athens" : "byzantium", "cyrene", "m" + i);
    }
    String page = TraceViewer.html(
        trace.build(), "a trace", Duration.ZERO, TraceViewer.MOST_EVENTS, HANDS.formatted("""
            const isInView = () => {
              draw();
              const top = svg.querySelector('.row.chosen')?.getBoundingClientRect().top;
              return top > 0 && top < Math.min(innerHeight, detail.getBoundingClientRect().top);
            };
            choose(events.findIndex((event) => event[KIND] === 'Sent' && words(event).includes('m200')));
            seen.stepped = isInView();
            box('kinds', 'Delivered').click(); seen.filtered = isInView();
            seen.details = detail.clientHeight;
            """));
    JsonNode seen = use(page, "--window-size=500,800");
    assertThat(seen.path("stepped").asBoolean()).isTrue();
    assertThat(seen.path("filtered").asBoolean()).isTrue();
    assertThat(seen.path("details").asInt()).isGreaterThan(150);
  }

  @Test
  @DisplayName(
      "Whatever a filter hides, each lane has the same roles, and the right one in each row")
  void rolesUnderFilter() throws Exception {
    Trace trace = new TraceBuilder()
        .nodes("athens", "byzantium")
        .role(1, "athens", "candidate", 1)
        .role(2, "athens", "leader", 1)
        .fault(3, 5, FaultKind.CRASH, "athens", "athens")
        .role(4, "byzantium", "leader", 2)
        .restart(5, "athens")
        .role(6, "athens", "follower", 2)
        .note(7, "athens", "the end")
        .build();
    JsonNode seen = use(trace, """
        const bars = () => [...svg.querySelectorAll('rect.role')].map((bar) => ({ text: bar.textContent, box: bar.getBBox() }));
        const drawnAt = (lane, position) => bars().find(({ box }) => Math.abs(box.x + box.width / 2 - x(lane)) < 1
          && box.y <= y(position) + 0.01 && y(position) + 0.01 < box.y + box.height)?.text.split(',')[0] ?? '';
        byId('only').click();
        for (const words of ['', 'becomes', 'candidate', 'leader', 'fault', 'starts', 'the end']) {
          type(words);
          const isRight = rows.every((position) => [0, 1].every((lane) => drawnAt(lane, position) === (stateOf(lane, position)?.role ?? '')));
          seen[words] = bars().filter(({ box }) => box.height >= 1).map(({ text }) => text).join('; ') + (isRight ? '' : ', in wrong rows');
        }
        """);
    assertThat(seen.properties())
        .hasSize(7)
        .allSatisfy(filter -> assertThat(filter.getValue().asString())
            .as("only '%s'", filter.getKey())
            .isEqualTo("candidate, epoch 1; leader, epoch 1; follower, epoch 2; leader, epoch 2"));
  }

  @Test
  @DisplayName("On a phone, buttons step, and each text and each whole name is on the screen")
  void phoneWithManyLanes() throws Exception {
    String[] nodes = {
      "athens", "byzantium", "cyrene", "observer-1", "observer-2", "observer-3", "orchestrator"
    };
    Trace trace =
        new TraceBuilder().nodes(nodes).role(1, "orchestrator", "promote", 3).build();
    String page = TraceViewer.html(trace, "", Duration.ZERO, 99, HANDS.formatted("""
        const onScreen = (all) => [...all].filter((text) => text.getBoundingClientRect().left >= 0
          && text.getBoundingClientRect().right <= innerWidth).map((text) => text.textContent).join();
        press('End'); byId('previous').click(); byId('previous').click(); byId('next').click();
        seen.fromEnd = events.length - 1 - chosen;
        seen.names = onScreen(names.querySelectorAll('text'));
        seen.texts = onScreen(svg.querySelectorAll('text'));
        """));
    JsonNode seen = use(page, "--window-size=500,900");
    assertThat(seen.path("fromEnd").asInt()).isEqualTo(1);
    assertThat(seen.path("names").asString()).contains(nodes);
    assertThat(seen.path("texts").asString()).contains("enters the state \"promote\" of epoch 3");
  }

  @Test
  @DisplayName("The search counts the matches, steps through them, and can hide the rest")
  void search() throws Exception {
    JsonNode seen = use(Stories.splitBrain(), """
        type('requestVOTE'); seen.found = byId('found').textContent;
        press('n'); seen.first = says(); press('n', 'N'); seen.again = says();
        byId('only').click(); seen.rows = rows.length;
        type('nobody says this'); seen.none = svg.textContent;
        """);
    assertThat(seen.path("found").asString()).startsWith("4 events found");
    assertThat(seen.path("first").asString()).contains("RequestVote");
    assertThat(seen.path("again")).isEqualTo(seen.path("first"));
    assertThat(seen.path("rows").asInt()).isEqualTo(4);
    assertThat(seen.path("none").asString()).contains("Nothing is left");
  }

  @Test
  @DisplayName("Names of nodes, messages and titles are always shown as text")
  void hostileNames() throws Exception {
    String evil =
        "</script><script>window.hacked = 1</script><img src=x onerror=hacked=1>'\"\u2028]]>";
    Trace trace = new TraceBuilder()
        .nodes(evil, "__proto__")
        .role(1, "__proto__", "__proto__", -3)
        .role(1, evil, evil, Long.MAX_VALUE)
        .message(2, 3, evil, "__proto__", evil)
        .note(4, evil, evil)
        .build();
    JsonNode seen = use(TraceViewer.html(
        trace, evil, Duration.ZERO, TraceViewer.MOST_EVENTS, HANDS.formatted("""
                press('End', 'p', 'Home', '?');
                seen.hacked = window.hacked === undefined ? 'no' : 'yes';
                seen.scripts = document.scripts.length;
                seen.images = document.images.length;
                seen.title = document.title;
                seen.lane = lanes[0][0];
                """)));
    assertThat(seen.path("hacked").asString()).isEqualTo("no");
    assertThat(seen.path("scripts").asInt()).isEqualTo(3);
    assertThat(seen.path("images").asInt()).isZero();
    assertThat(seen.path("lane").asString()).isEqualTo(evil);
    assertThat(seen.path("title").asString()).contains("<script>window.hacked");
  }

  @Test
  @DisplayName("Of a hundred thousand events, only the visible ones are drawn")
  void manyEvents() throws Exception {
    TraceBuilder trace =
        new TraceBuilder().nodes("athens", "byzantium", "cyrene").clients("alice");
    for (int i = 0; i < 50_000; i++) {
      trace.message(i, i + 0.7, i % 2 == 0 ? "athens" : "byzantium", "cyrene", "m" + i);
    }
    JsonNode seen = use(trace.build(), """
        seen.events = events.length;
        press('End'); seen.last = says(); seen.nodes = document.getElementsByTagName('*').length;
        scrub.value = 50000; scrub.dispatchEvent(new Event('input')); seen.middle = rowOf[chosen];
        type('m4999'); seen.found = found;
        """);
    assertThat(seen.path("events").asInt()).isEqualTo(100_004);
    assertThat(seen.path("last").asString()).contains("m49999");
    assertThat(seen.path("nodes").asInt()).isBetween(100, 2000);
    assertThat(seen.path("middle").asInt()).isEqualTo(50_000);
    assertThat(seen.path("found").asInt()).isEqualTo(22);
  }

  @Test
  @DisplayName("A page loads nothing and never violates its own policy, however it is used")
  void alone() throws Exception {
    JsonNode seen = use(Stories.failover(), """
        seen.broken = 0;
        document.addEventListener('securitypolicyviolation', () => { seen.broken++; });
        press('End', 'p', '[', 'Home', '?', '/'); type('put');
        seen.loaded = performance.getEntriesByType('resource').length;
        """);
    assertThat(seen.path("loaded").asInt()).isZero();
    assertThat(seen.path("broken").asInt()).isZero();
  }

  @Test
  @DisplayName("The page follows the dark or light colours of the reader's system")
  void darkAndLight() throws Exception {
    String page = TraceViewer.html(
        Stories.failover(),
        "",
        Duration.ZERO,
        TraceViewer.MOST_EVENTS,
        HANDS.formatted("seen.paper = getComputedStyle(document.body).backgroundColor;"));
    String light =
        use(page, "--blink-settings=preferredColorScheme=1").path("paper").asString();
    String dark =
        use(page, "--blink-settings=preferredColorScheme=0").path("paper").asString();
    assertThat(List.of(light, dark)).containsExactly("rgb(255, 255, 255)", "rgb(20, 25, 28)");
  }

  @Test
  @DisplayName("The page of an empty trace says that it is empty")
  void empty() throws Exception {
    JsonNode seen = use(
        new Trace(0, List.of(), 0), "press('j', 'End', 'p', ']'); seen.text = detail.textContent;");
    assertThat(seen.path("text").asString()).contains("Nothing happened");
  }
}
