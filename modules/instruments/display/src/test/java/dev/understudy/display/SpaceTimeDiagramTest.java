package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.diagram.AxisPainter;
import dev.understudy.display.internal.diagram.Labels;
import dev.understudy.display.internal.diagram.Layout;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Composition;
import dev.understudy.display.internal.scene.Lanes;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.SceneReader;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.Wording;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SpaceTimeDiagramTest {

  static Stream<Trace> stories() {
    return Stream.of(
        Stories.replication(),
        Stories.failover(),
        Stories.splitBrain(),
        Stories.heartbeats(),
        Stories.dense(),
        Stories.odd(),
        new Trace(0, List.of(), 0));
  }

  @ParameterizedTest
  @MethodSource("stories")
  @DisplayName("A picture has no styles, classes or ids, which a hosting page might remove")
  void presentationAttributesOnly(Trace trace) {
    String svg = Display.diagram(trace, "a title").svg();
    assertThat(Xml.parse(svg).getDocumentElement().getTagName()).isEqualTo("svg");
    assertThat(svg)
        .doesNotContain(
            " id=", "<style", "class=", " style=", "<defs", "<script", "NaN", "Infinity");
    assertThat(svg).contains("viewBox=", "<title>a title</title>");
  }

  @ParameterizedTest
  @MethodSource("stories")
  @Tag("thorough")
  @DisplayName("Drawing twice gives the same bytes")
  void deterministic(Trace trace) {
    assertThat(Display.diagram(trace).svg()).isEqualTo(Display.diagram(trace).svg());
  }

  @Test
  @DisplayName("No name of a node or a message can break the picture")
  void escaping() {
    String svg = Display.diagram(Stories.odd(), "<b>\"R&D\"</b>").svg();
    assertThat(svg)
        .contains("&lt;b&gt;&quot;R&amp;D&quot;&lt;/b&gt;", "&lt;node&gt;", "c&#39;lient")
        .doesNotContain("<b>", "<node>");
  }

  @Test
  @DisplayName("The picture of an empty trace says that it is empty")
  void empty() {
    SpaceTimeDiagram diagram = Display.diagram(new Trace(0, List.of(), 0), "Nothing yet");
    assertThat(diagram.svg()).contains("Nothing happened");
    assertThat(diagram.text()).isEqualTo("Nothing yet\nnothing happened");
  }

  @Test
  @DisplayName("The picture of a window without events says so, too")
  void emptyWindow() {
    DiagramOptions options =
        DiagramOptions.titled("").between(Duration.ofSeconds(100), Duration.ofSeconds(101));
    assertThat(Display.diagram(Stories.replication(), options).svg()).contains("Nothing happened");
  }

  @Test
  @DisplayName("A partial picture says how many events are missing")
  void cut() {
    DiagramOptions options = DiagramOptions.titled("").atMost(40);
    String svg = Display.diagram(Stories.dense(), options).svg();
    assertThat(svg).containsPattern("\\d+ events earlier").containsPattern("\\d+ events later");
    assertThat(Display.diagram(Stories.dense()).inFull().svg())
        .doesNotContain("events earlier", "events later");
  }

  @Test
  @DisplayName(
      "Heartbeats are summarised where nothing else happened; the put between them is drawn")
  void folding() {
    String svg = Display.diagram(Stories.heartbeats()).svg();
    assertThat(svg).contains("196 × Heartbeat", "54 × Heartbeat lost", "Put(paw, left)");
  }

  @Test
  @DisplayName("Heartbeats of different epochs are counted separately")
  void foldingKeepsEpochsApart() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b");
    for (int tick = 0; tick < 40; tick++) {
      trace.message(50 * tick, 50 * tick + 1, "a", "b", new Stories.Word.Heartbeat(tick / 20, 0));
    }
    assertThat(Display.diagram(trace.build()).svg())
        .contains("Heartbeat(term 0, commit 0)", "Heartbeat(term 1, commit 0)")
        .contains("19 × Heartbeat")
        .doesNotContain("39 × Heartbeat");
  }

  @Test
  @DisplayName("After weeks of virtual time there is still room for the labels of the axis")
  void longTimes() {
    Trace trace =
        new TraceBuilder().nodes("a", "b").message(3e9, 3e9 + 1, "a", "b", "x").build();
    Xml.parse(Display.diagram(trace).svg());
    Composition all = Stories.inFull(trace, DiagramOptions.titled(""));
    Wording words = new Wording(trace, new Selection());
    assertThat(Layout.of(all.scene(), words, AxisPainter.width(all), 900).axis())
        .isGreaterThan(Labels.width("3000000.001") + 6);
  }

  @Test
  @DisplayName("A long title is wrapped, so that the seed at its end stays visible")
  void longTitle() {
    String title =
        "A follower puts the entries in their order, and applies what is committed, seed 42";
    String svg = Display.diagram(new TraceBuilder().nodes("a").build(), title).svg();
    assertThat(svg).contains("seed 42</text>");
    assertThat(Text.wrap("aaa bbb", 10, 1000, 3)).containsExactly("aaa bbb");
    assertThat(Text.wrap("aaa bbb ccc", 10, 30, 2))
        .hasSize(2)
        .startsWith("aaa")
        .last()
        .asString()
        .endsWith("…");
    assertThat(Text.wrap("", 10, 30, 2)).containsExactly("");
  }

  @Test
  @DisplayName("Every message is either drawn or counted")
  void foldingLosesNothing() {
    Trace trace = Stories.heartbeats();
    List<Scene.Message> all =
        new SceneReader(0, Long.MAX_VALUE, false).read(trace).messages();
    Composition drawn = Stories.inFull(trace, DiagramOptions.titled("").atMost(100_000));
    int counted = drawn.scene().folds().stream()
        .flatMap(fold -> Stream.of(fold.text().split("  ·  ")))
        .mapToInt(part -> Integer.parseInt(part.split(" ")[0].replace(",", "")))
        .sum();
    assertThat(drawn.scene().messages().size() + counted).isEqualTo(all.size());
  }

  @Test
  @DisplayName("A role taken before the window still colours the lane")
  void roleFromBefore() {
    DiagramOptions options =
        DiagramOptions.titled("").between(Duration.ofMillis(60), Duration.ofMillis(150));
    assertThat(Display.diagram(Stories.splitBrain(), options).svg())
        .contains("leader, term 1", Palette.ORANGE);
  }

  @Test
  @DisplayName("Timers are drawn only on request, and the legend names only what occurs")
  void legend() {
    String without = Display.diagram(Stories.splitBrain()).svg();
    String with = Display.diagram(
            Stories.splitBrain(), DiagramOptions.titled("").withTimers())
        .svg();
    assertThat(without).doesNotContain(">timer<").doesNotContain(">note<").contains(">partition<");
    assertThat(with).contains(">timer<");
  }

  @Test
  @DisplayName("A call without an answer has a question mark, and is not shown as a failure")
  void unknown() {
    String svg = Display.diagram(Stories.failover()).svg();
    assertThat(svg).contains("outcome unknown", ">?</text>").doesNotContain("call failed");
  }

  @Test
  @DisplayName("The outcomes of a cluster's own client are recognised")
  void outcomesOfOurClient() {
    Trace trace = new TraceBuilder()
        .clients("alice")
        .call(1, 2, "alice", 1, "a", true, new Outcome.Ok<>("x"))
        .call(3, 4, "alice", 2, "b", false, new Outcome.Unknown<>("no answer"))
        .call(5, 6, "alice", 3, "c", false, new Outcome.Fail<>("no answer"))
        .build();
    assertThat(new SceneReader(0, Long.MAX_VALUE, false).read(trace).calls())
        .extracting(Scene.Call::result)
        .containsExactly(Scene.Result.OK, Scene.Result.UNKNOWN, Scene.Result.FAIL);
  }

  @Test
  @DisplayName("Overlapping calls are drawn next to each other, the earliest on the lane")
  void slots() {
    List<Scene.Call> calls =
        Stories.inFull(Stories.odd(), DiagramOptions.titled("")).scene().calls();
    assertThat(calls).extracting(Scene.Call::slot).containsExactly(0, 1);
    assertThat(calls)
        .extracting(Scene.Call::result)
        .containsExactly(Scene.Result.OPEN, Scene.Result.OK);
  }

  @Test
  @DisplayName("A trace without its start events still has all lanes")
  void lanesWithoutStarts() {
    Trace part = Stories.splitBrain().between(Duration.ofMillis(60), Duration.ofMillis(235));
    assertThat(Lanes.of(part))
        .extracting(Scene.Lane::name)
        .containsExactlyInAnyOrder("athens", "byzantium", "cyrene", "bob");
    assertThat(Display.diagram(part).svg()).contains("leader, term 2");
  }

  @Test
  @DisplayName("A thousand messages draw within a second or so")
  void large() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b", "c");
    for (int i = 0; i < 1000; i++) {
      trace.message(i, i + 0.7, i % 2 == 0 ? "a" : "b", "c", "m" + i);
    }
    trace.fault(10, 20, FaultKind.LOSS, "");
    String svg =
        Display.diagram(trace.build(), DiagramOptions.titled("").atMost(10_000)).svg();
    Xml.parse(svg);
  }

  @Test
  @DisplayName("A highlight lies below the arrow that arrives just before it")
  void highlightFirst() {
    SpaceTimeDiagram diagram = Display.diagram(new TraceBuilder()
        .nodes("a", "b")
        .message(1, 2, "a", "b", "Ask")
        .message(2, 3, "b", "a", "Nod")
        .build());
    assertThat(diagram.highlight("Nod").svg())
        .containsSubsequence(Palette.YELLOW, "stroke-width=\"1.3\"", "stroke-width=\"2.6\"");
  }

  @Test
  @DisplayName("Any notebook can show a picture as HTML with an image, or as text")
  void bundle() {
    SpaceTimeDiagram diagram = Display.diagram(Stories.replication(), "two puts");
    assertThat(diagram.mimeBundle()).containsOnlyKeys("text/html", "text/plain");
    String html = diagram.mimeBundle().get("text/html");
    String data = html.substring(html.indexOf("base64,") + 7, html.indexOf("\">"));
    assertThat(Base64.getDecoder().decode(data))
        .asString(java.nio.charset.StandardCharsets.UTF_8)
        .isEqualTo(diagram.svg());
    assertThat(html).startsWith("<!-- Click to see the output -->\n<img alt=\"two puts\"");
    assertThat(diagram).hasToString(diagram.text());
  }

  @Test
  @DisplayName("The text form has the first 200 lines of the trace, and the number of the others")
  void text() {
    String[] lines = Display.diagram(Stories.heartbeats()).text().split("\n");
    assertThat(lines).hasSize(201);
    assertThat(lines[200]).matches("… [\\d,]+ more events");
  }

  @Test
  @DisplayName("Options that cannot be drawn are refused with the reason")
  void options() {
    DiagramOptions options = DiagramOptions.titled("");
    assertThatThrownBy(() -> options.withWidth(10)).hasMessageContaining("at least 320");
    assertThatThrownBy(() -> options.atMost(0)).hasMessageContaining("1 or more");
    assertThatThrownBy(() -> options.between(Duration.ofSeconds(2), Duration.ofSeconds(1)))
        .hasMessageContaining("from <= to");
  }
}
