package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.markup.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InWordsTest {
  private static final Trace RUN = new TraceBuilder()
      .nodes("a", "b")
      .clients("alice")
      .role(1, "a", "leader", 1)
      .call(2, 9, "alice", 1, "Ask", true, "yes")
      .message(3, 6, "a", "b", "Slow")
      .message(4, 5, "a", "b", "Quick")
      .fault(7, -1, FaultKind.CRASH, "b", "b")
      .lost(8, 9, "a", "b", "Late", "crashed")
      .build();

  @ParameterizedTest
  @MethodSource("dev.understudy.display.Gallery#pictures")
  @DisplayName(
      "Every kind of picture has its words in its SVG, and folded after its image, as text")
  void offered(Picture picture) {
    assertThat(picture.inWords()).contains(Gallery.ODD);
    assertThat(Xml.parse(picture.svg()).getElementsByTagName("desc").item(0).getTextContent())
        .isEqualTo(picture.inWords());
    assertThat(picture.html())
        .matches(
            "(?s)<img alt=\"[^\"]+\"[^>]*><details class=\"in-words\"><summary>In words<.*</details>")
        .contains(Text.escape(Gallery.ODD))
        .doesNotContain(Gallery.ODD);
  }

  @Test
  @DisplayName("A diagram has a line for each arrow, role, call and fault, in the order of time")
  void diagram() {
    assertThat(Display.diagram(RUN).highlight("Quick").inWords()).isEqualTo("""
        A space-time diagram with lanes for a, b, alice.
        0 ms: a starts
        0 ms: b starts
        0 ms: alice starts
        1 ms: a is leader, epoch 1
        2 ms: alice calls Ask; it succeeds at 9 ms: yes
        3 ms: a sends Slow to b; it arrives at 6 ms
        4 ms: a sends Quick to b (highlighted); it arrives at 5 ms
        7 ms: crash (b), to the end of the picture
        8 ms: a sends Late to b; it is lost at 9 ms (receiver down)""");
  }

  @Test
  @DisplayName("What a diagram hides, its words hide too")
  void onlyWhatIsDrawn() {
    SpaceTimeDiagram all = Display.diagram(RUN);
    assertThat(all.without("Slow", "calls", "roles", "crash").inWords())
        .contains("Quick", "not drawn: 1 other message")
        .doesNotContain("Slow", "Ask", "leader", "crash");
    assertThat(all.between(Duration.ZERO, Duration.ofMillis(5)).inWords())
        .contains("Slow to b; it is still on its way", "it is still open", "events later")
        .doesNotContain("Late", "yes");
    assertThat(all.label(String.class, message -> "?").inWords()).doesNotContain("Quick");
  }

  @Test
  @DisplayName("Of ten seconds of heartbeats, the words have as many arrows as the picture")
  void asManyArrows() {
    SpaceTimeDiagram diagram = Display.diagram(Stories.heartbeats());
    long arrows = diagram
        .svg()
        .lines()
        .dropWhile(line -> !line.contains(">s</text>")) // the legend ends before the axis
        .filter(line -> line.matches("<line.*stroke-width=\"(0.8|1.3)\".*"))
        .count();
    assertThat(diagram.inWords().lines().filter(line -> line.contains(" sends ")))
        .isNotEmpty()
        .hasSize((int) arrows);
    assertThat(diagram.inWords()).containsPattern("a gap until .*\\d+ × Heartbeat");
  }

  @Test
  @DisplayName("The axis has whole milliseconds, and the words what it takes to keep the order")
  void times() {
    SpaceTimeDiagram diagram = Display.diagram(new TraceBuilder()
        .nodes("a", "b")
        .message(101, 101.73, "a", "b", "One")
        .message(101, 102.05, "b", "a", "Two")
        .build());
    assertThat(diagram.svg()).contains(">102<").doesNotContainPattern(">10\\d\\.\\d+<");
    assertThat(diagram.inWords()).contains("arrives at 101.7 ms", "arrives at 102.");
  }

  @Test
  @DisplayName("A chart is a table with its units, totals and every point")
  void charts() {
    Chart bars = Display.stackedBars("", "seconds", List.of("a", "b"), Bar.of("lease", 5, 2.5));
    assertThat(bars.inWords()).contains("seconds", "total").containsPattern("lease +5 +2.5 +7.5");
    assertThat(bars.html()).contains("<table", ">7.5</td>");
    assertThat(Display.lines("", "load", "lag", Gallery.line("a", 300), Gallery.line("b", 2))
            .inWords())
        .startsWith("A line chart: lag against load.")
        .containsPattern("299 +299$");
  }

  @Test
  @DisplayName("The words of a long chart begin with the ends and the extremes of each series")
  void summary() {
    double[] xs = LongStream.range(0, 50).asDoubleStream().toArray();
    double[] ys = xs.clone();
    ys[7] = 90;
    ys[20] = -3;
    Chart chart = Display.lines("", "ms", "lag", Series.of("a", xs, ys));
    String summary = "begins with 0 at 0 and ends with 49 at 49. Its lowest value is "
        + Text.number(-3.0) + " at 20, and its highest 90 at 7.";
    assertThat(chart.inWords().lines().findFirst().orElseThrow()).endsWith(summary);
    assertThat(chart.html()).containsSubsequence(summary, "<table");
    assertThat(Display.lines("", "ms", "lag", Gallery.line("a", 5)).inWords())
        .doesNotContain("lowest");
  }

  @Test
  @DisplayName("Bands are said with their ends, and a state without a name is refused")
  void bands() {
    List<String> states = List.of("kept", "lost", "unknown");
    Picture bands = Display.bands(
        "", "seconds", states, List.of(List.of("a", "kept", "kept", "", "lost"), List.of("b", "")));
    assertThat(bands.inWords())
        .isEqualTo("Bands from 0 to 4 seconds.\na: kept from 0 to 2, lost from 3 to 4\nb: no band");
    assertThat(bands.svg()).doesNotContain("unknown");
    assertThatThrownBy(() -> Display.bands("", "", states, List.of(List.of("a", "gone"))))
        .hasMessageContainingAll("'gone'", "kept");
    assertThatThrownBy(() -> Display.bands("", "", states, List.of(List.of("a"))))
        .hasMessageContaining("lacks steps");
  }

  @Test
  @DisplayName("Of a long log, the words have the entries that are drawn, and which are dashed")
  void logs() {
    List<NodeView.Entry> log = LongStream.rangeClosed(1, 20)
        .mapToObj(n -> new NodeView.Entry(n, 1, "x"))
        .toList();
    NodeView node = new NodeView("a", NodeView.Status.UP, "leader", 1, log, 19, Map.of(), "term");
    assertThat(new ClusterPicture("", new ClusterView(Duration.ZERO, List.of(node), List.of()))
            .inWords())
        .contains("log of a: index 9, term 1, x;")
        .endsWith("index 19, term 1, x; index 20, term 1, x (not known to be committed)");
  }
}
