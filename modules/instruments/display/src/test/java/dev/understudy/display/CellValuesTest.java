package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.scene.ShortText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CellValuesTest {
  @Test
  @DisplayName("A list of pictures is drawn, and a list of plain values stays one text")
  void listOfPictures() {
    Rendered bars = Display.bars("Seed 1", "lost", Bar.of("a", 1));
    assertThat(Display.all(List.of("first", bars)).html())
        .contains(Display.all("first", bars).html());
    assertThat(Display.all(List.of(1, 2)).text()).isEqualTo("[1, 2]");
  }

  @Test
  @DisplayName(
      "Terms, uncommitted entries and crashes can be told without colour, and text stays text")
  void logs() {
    List<NodeView.Entry> log =
        List.of(new NodeView.Entry(1, 1, "<b>"), new NodeView.Entry(2, 3, ""));
    NodeView node =
        new NodeView("a", NodeView.Status.DOWN, "leader", 4, log, 1, Map.of("vote", "b"), "term");
    ClusterPicture picture =
        new ClusterPicture("<i>", new ClusterView(Duration.ZERO, List.of(node), List.of()));
    assertThat(picture.svg())
        .contains(
            ">term 1<", ">term 3<", Palette.series(3), "a: down, was leader", "&lt;b&gt;", "vote=b")
        .containsOnlyOnce("stroke-dasharray=\"3 3\"");
    assertThat(picture.showing().svg()).doesNotContain("vote");
    assertThat(Display.all(picture, "<u>").html()).doesNotContain("<b>", "<i>", "<u>");
  }

  @Test
  @DisplayName("A cluster displays itself as a picture")
  void cluster() {
    try (Cluster cluster = Cluster.simulated(1)) {
      assertThat(cluster.mimeBundle().get("text/html")).contains("<img");
    }
  }

  @Test
  @DisplayName("A highlighted arrow is drawn even among heartbeats that are only counted")
  void highlight() {
    List<TraceEvent> events = new ArrayList<>();
    for (long n = 1; n <= 50; n++) {
      events.add(new TraceEvent.Sent(n * 50_000_000, n, "a", "b", "Beat[n=" + n + "]"));
      events.add(
          new TraceEvent.Delivered(n * 50_000_000 + 1_000_000, n, "a", "b", "Beat[n=" + n + "]"));
    }
    SpaceTimeDiagram diagram = Display.diagram(new Trace(1, events, 0));
    assertThat(diagram.highlight("n=25").svg())
        .containsOnlyOnce(Palette.YELLOW)
        .contains("Beat(n 25)");
    assertThat(diagram.highlight("a -> b").text()).startsWith("highlighted: #50 ");
    assertThat(diagram.highlightFirst("a -> b").text()).startsWith("highlighted: #1 ");
    assertThat(diagram.highlight("Beat", "lost").svg()).isEqualTo(diagram.svg());
  }

  @Test
  @DisplayName("An arrow shows the record that it wraps, and that it was its sender who crashed")
  void labels() {
    String copy = "Copy[request=Request[client=alice, command=Put[key=d, value=bear]]]";
    List<TraceEvent> events = List.of(
        new TraceEvent.Sent(1_000_000, 1, "a", "b", copy),
        new TraceEvent.FaultBegan(2_000_000, 1, TraceEvent.FaultKind.CRASH, List.of("a"), "a"),
        new TraceEvent.Dropped(2_000_000, 1, "a", "b", copy, "crashed"));
    assertThat(Display.diagram(new Trace(1, events, 0)).svg()).contains("sender crashed");
    assertThat(ShortText.variants(copy)).containsExactly("Copy(d, bear)", "Copy(d)", "Copy");
  }

  @Test
  @DisplayName(
      "Source is cut out with its Javadoc and overloads, and a wrong name lists the right ones")
  void source() {
    assertThat(Display.source(Cluster.class, "heal").text()).isEqualTo("""
        // BreakableCluster.java
        /** Ends all network faults. */
        public void heal() {
          core.faults.heal();
        }""");
    assertThat(Display.source(Cluster.class, "runFor", "await", "now").text().lines())
        .filteredOn(line -> line.startsWith("//"))
        .containsExactly("// Cluster.java", "// ReadableCluster.java");
    assertThat(Display.source(Cluster.class, "local").text()).contains("local()", "local(Path");
    assertThat(Display.source(NodeView.Entry.class).text())
        .contains("record Entry")
        .doesNotContain("headline");
    assertThatThrownBy(() -> Display.source(Cluster.class, "heel"))
        .hasMessageContainingAll("no 'heel'", "heal");
    assertThatThrownBy(() -> Display.source(String.class)).hasMessageContaining("not available");
  }

  /** Its source is among the resources of these tests. */
  interface Lamp {}

  @Test
  @DisplayName("A Markdown comment is cut out whole, and without the member before it")
  void markdownComment() {
    assertThat(Display.source(Lamp.class, "off").text()).isEqualTo("""
        // CellValuesTest.java
        /// Switches it off.
        ///
        /// It may be *off* already.
        void off();""");
  }
}
