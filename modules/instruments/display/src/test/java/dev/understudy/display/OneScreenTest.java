package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.markup.Palette;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class OneScreenTest {
  private static final List<String> NAMES = List.of(
      "athens",
      "orchestrator",
      "observer-1",
      "observer-2",
      "cyrene",
      "router",
      "mountain-storage",
      "delphi",
      "ephesus");
  private static final List<String> ROLES =
      List.of("leader", "follower", "candidate", "fenced", "survey");

  record Chatter(int number) {}

  record Needle(int number) {}

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 40);
  }

  @ParameterizedTest(name = "seed {0}")
  @Tag("thorough")
  @Tag("exhaustive")
  @MethodSource("seeds")
  @DisplayName(
      "Any trace fits on a screen, with whole names and the label of the highlighted arrow")
  void randomTraces(int seed) {
    Random random = new Random(seed * 7919L);
    DiagramOptions options = DiagramOptions.titled("A title ".repeat(random.nextInt(30)))
        .withWidth(520 + random.nextInt(400));
    SpaceTimeDiagram plain = Display.diagram(trace(random), options);
    SpaceTimeDiagram needle = plain.highlight("Needle");
    assertFits(plain.svg());
    for (SpaceTimeDiagram diagram : List.of(
        needle,
        needle.causes(),
        needle.only("Needle"),
        plain.explaining("but it sent " + new Needle(7)))) {
      String svg = diagram.svg();
      assertFits(svg);
      assertThat(svg).containsPattern("bold[^>]*>Needle");
    }
  }

  private static void assertFits(String svg) {
    Element root = Xml.parse(svg).getDocumentElement();
    assertThat(Double.parseDouble(root.getAttribute("height"))).isLessThanOrEqualTo(700);
    assertThat(Integer.parseInt(root.getAttribute("data-lanes"))).isBetween(1, 6);
    assertThat(Integer.parseInt(root.getAttribute("data-legend"))).isBetween(0, 6);
    assertThat(svg)
        .doesNotContain("NaN")
        .doesNotContainPattern("bold\" text-anchor=\"middle\">[^<]*…");
    if (IntStream.range(0, Palette.EPOCHS).mapToObj(Palette::epoch).anyMatch(svg::contains)) {
      assertThat(svg)
          .as("the legend explains the stripes")
          .containsPattern(">(epoch|term)(s| \\d+)<");
    }
  }

  /** Whole milliseconds, so that many events share a moment. */
  private static Trace trace(Random random) {
    List<String> nodes = NAMES.subList(0, 2 + random.nextInt(NAMES.size() - 1));
    List<String> clients = List.of("alice", "bob", "carol");
    TraceBuilder trace =
        new TraceBuilder().nodes(nodes.toArray(String[]::new)).clients("alice", "bob", "carol");
    int events = 1 + random.nextInt(250);
    int needle = random.nextInt(events);
    double at = 1;
    for (int i = 0; i < events; i++) {
      at += random.nextInt(10) == 0 ? random.nextInt(500) : random.nextInt(3);
      double end = at + (random.nextInt(8) == 0 ? random.nextInt(900) : random.nextInt(3));
      String one = any(nodes, random);
      String other = any(nodes, random);
      Object body = i == needle ? new Needle(7) : new Chatter(random.nextInt(3));
      FaultKind kind = any(List.of(FaultKind.values()), random);
      switch (random.nextInt(i == needle ? 4 : 16)) {
        case 0 -> trace.lost(at, end, one, other, body, "loss");
        case 1 -> trace.twice(at, end, end + 1, one, other, body);
        case 2 -> trace.underway(at, one, other, body);
        case 4 -> trace.role(at, one, any(ROLES, random), i / 20);
        case 5 -> trace.fault(at, random.nextInt(9) == 0 ? -1 : end, kind, one, one);
        case 6 -> trace.call(at, end, any(clients, random), i, "Get[key=toy]", true, "ok(null)");
        case 7 -> trace.saved(at, one, body).flushed(end, one);
        case 8 -> trace.note(at, one, random.nextBoolean() ? "lease for 90 ms" : "a remark");
        default -> trace.message(at, end, one, other, body);
      }
    }
    return trace.build();
  }

  private static <T> T any(List<T> things, Random random) {
    return things.get(random.nextInt(things.size()));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A picture that was cut says so, and only one that is asked for in full is larger")
  void saysWhatIsMissing() {
    SpaceTimeDiagram diagram = Display.diagram(Stories.longRun());
    assertFits(diagram.svg());
    assertThat(diagram.svg()).contains("events earlier", "events later");
    assertThat(diagram.inFull().svg())
        .containsPattern("height=\"\\d{4}")
        .contains("data-lanes=\"8\"");
  }

  @Test
  @DisplayName("Both ends of a slow highlighted arrow are drawn, with a gap between them")
  void slowArrow() {
    TraceBuilder trace = chatter().message(101, 901, "a", "b", new Needle(1));
    assertThat(Display.diagram(trace.build()).highlight("Needle").svg())
        .contains("Chatter(number 20)", "Chatter(number 179)", "not drawn")
        .doesNotContain("Chatter(number 100)");
  }

  @Test
  @DisplayName("A failure that is noticed late is drawn at the last unusual event, after its fault")
  void lastUnusualEvent() {
    TraceBuilder trace =
        chatter().fault(52, -1, FaultKind.PAUSE, "b", "b").role(502, "a", "leader", 2);
    assertThat(Display.diagram(trace.build()).explaining("two lead").svg())
        .contains("Chatter(number 10)", "Chatter(number 100)")
        .doesNotContain("Chatter(number 199)", "pause since");
  }

  @Test
  @DisplayName("A failure is drawn where a node stopped, or where it was noticed, with that arrow")
  void caught() {
    Trace trace = chatter().note(301, "b", "stops: X1 never").build();
    DiagramOptions noticed = DiagramOptions.titled("").around(Duration.ofMillis(701));
    assertThat(Display.diagram(trace, noticed).explaining("X1 never [seed 1]").text())
        .startsWith("highlighted: #61 a -> b Chatter[number=60]");
    assertThat(Display.diagram(trace, noticed).explaining("X2 always").text())
        .startsWith("highlighted: #141 a -> b Chatter[number=140]");
  }

  @Test
  @DisplayName("Numbered members are no helpers: the busiest keep their lanes, as the clients do")
  void numberedMembers() {
    String[] members = IntStream.rangeClosed(1, 9).mapToObj(i -> "s" + i).toArray(String[]::new);
    TraceBuilder trace = new TraceBuilder().nodes(members).clients("alice", "bob");
    List.of(members).forEach(member -> trace.message(1, 2, "alice", member, new Chatter(1)));
    trace.message(3, 4, "bob", "s7", new Needle(2)).message(5, 6, "s4", "s7", new Needle(3));
    String svg = Display.diagram(trace.build()).svg();
    assertFits(svg);
    assertThat(svg).contains(">s4<", ">s7<", ">others<", ">alice<", ">bob<", "Needle(number 3)");
  }

  @Test
  @DisplayName("A leader keeps its epoch, even if other labels take the room at its beginning")
  void crowdedLeader() {
    Trace trace = new TraceBuilder()
        .nodes("a", "b", "c")
        .role(1, "a", "leader", 12345)
        .fault(2, -1, FaultKind.CUT, "a -> c", "a", "c")
        .lost(10, 10, "a", "c", new Needle(1), "cut")
        .message(10, 11, "a", "b", new Needle(1))
        .message(12, 13, "b", "c", new Chatter(1))
        .build();
    assertThat(Display.diagram(trace)
            .only("Needle", "Chatter")
            .between(Duration.ofMillis(10), Duration.ofMillis(20))
            .svg())
        .contains(">leader, epoch 12345<");
  }

  @Test
  @DisplayName("The bar of a leader that steps down with the last event ends there")
  void deposedAtTheEnd() {
    Trace trace = new TraceBuilder()
        .nodes("a")
        .role(1, "a", "leader", 1)
        .role(2, "a", "follower", 1)
        .build();
    NodeList lines = Xml.parse(Display.diagram(trace).svg()).getElementsByTagName("line");
    Map<String, Element> bars = new HashMap<>(); // the last of each colour is not in the legend
    for (int i = 0; i < lines.getLength(); i++) {
      bars.put(((Element) lines.item(i)).getAttribute("stroke"), (Element) lines.item(i));
    }
    assertThat(Double.parseDouble(bars.get(Palette.ORANGE).getAttribute("y2")))
        .isCloseTo(Double.parseDouble(bars.get(Palette.SKY).getAttribute("y1")), within(0.2));
  }

  @Test
  @DisplayName("A failure without a message is drawn like any that names no event")
  void noMessage() {
    SpaceTimeDiagram diagram = Display.diagram(chatter().build());
    assertThat(diagram.explaining(null).svg()).isEqualTo(diagram.explaining("").svg());
  }

  private static TraceBuilder chatter() {
    TraceBuilder trace = new TraceBuilder().nodes("a", "b");
    for (int i = 0; i < 200; i++) {
      trace.message(5 * i, 5 * i + 1, "a", "b", new Chatter(i));
    }
    return trace;
  }
}
