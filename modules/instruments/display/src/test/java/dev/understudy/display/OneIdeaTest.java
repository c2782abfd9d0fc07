package dev.understudy.display;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.scene.Leases;
import dev.understudy.display.internal.scene.Scene.Band;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneIdeaTest {
  record Ask(int number) {}

  record Tell() {}

  record Aside() {}

  record Late() {}

  private final SpaceTimeDiagram story = Display.diagram(new TraceBuilder()
      .nodes("a", "b", "c", "d")
      .message(1, 2, "a", "b", new Ask(1))
      .message(3, 4, "a", "d", new Aside())
      .note(4, "d", "a remark")
      .fault(4.5, -1, FaultKind.CRASH, "a", "a")
      .message(5, 6, "b", "c", new Tell())
      .message(7, 8, "c", "b", new Late())
      .build());

  private static TraceBuilder two() {
    return new TraceBuilder().nodes("a", "b");
  }

  @Test
  @DisplayName("The causes of an arrow are its past and the faults, and nothing beside or after it")
  void causes() {
    assertThat(story.highlight("Tell").causes().svg())
        .contains(">Ask(number 1)<", ">Tell<", ">crash<", "not drawn: 1 other message, d")
        .doesNotContain("Aside", "Late", "a remark");
  }

  @Test
  @DisplayName(
      "Messages, nodes, faults and notes can be chosen or left out, but not the highlighted arrow")
  void choosing() {
    assertThat(story.only("Tell").svg()).contains(">Tell<").doesNotContain("Ask", "Late");
    assertThat(story.without("d", "Late", "crash").svg())
        .contains("Ask", "data-lanes=\"3\"")
        .doesNotContain("Aside", "Late", "crash", "a remark");
    assertThat(story.without("notes").svg()).doesNotContain("a remark");
    assertThat(story.without("d").highlight("Aside").svg()).contains(">Aside<");
    assertThat(story.between(ofMillis(5), ofMillis(8)).svg())
        .contains("crash at 4.5 ms")
        .doesNotContain("Ask");
  }

  @Test
  @DisplayName(
      "Nodes that share a lane are named below the picture, and keep their talk to themselves")
  void folding() {
    assertThat(story.fold("helpers", "b", "c").svg())
        .contains(">helpers<", "helpers: b, c", "Ask", "data-lanes=\"3\"")
        .doesNotContain("Tell");
  }

  @Test
  @DisplayName("A name that the trace lacks is refused with those that it has")
  void wrongNames() {
    assertThatThrownBy(() -> story.only("Tel"))
        .hasMessageContainingAll("\"Tel\"", "Ask, Aside, Tell");
    assertThatThrownBy(() -> story.without("e")).hasMessageContainingAll("\"e\"", "a, b, c, d");
    assertThatThrownBy(() -> story.fold("all", "e")).hasMessageContaining("no node \"e\"");
    assertThatThrownBy(() -> story.band("a", ofMillis(2), ofMillis(1), "lock"))
        .hasMessageContaining("from <= to");
  }

  @Test
  @DisplayName("Messages that leave together on one route all have a label")
  void together() {
    TraceBuilder trace =
        two().message(1, 2, "a", "b", new Tell()).message(1, 2, "a", "b", new Late());
    assertThat(Display.diagram(trace.build()).svg()).contains(">Tell, Late<");
    Trace loops = two()
        .message(1, 2, "a", "a", new Tell())
        .message(1, 3, "a", "a", new Late())
        .build();
    assertThat(Display.diagram(loops).svg()).contains(">Tell, Late<");
    assertThat(Display.diagram(trace.build()).highlight("Late").svg()).contains(">Tell<", ">Late<");
  }

  @Test
  @DisplayName("An arrow can have a label of one's own, and Raft's have short ones")
  void labels() {
    assertThat(story.label(Ask.class, ask -> "question " + ask.number()).svg())
        .contains(">question 1<");
    String append =
        "AppendEntries[term=2, prevLogIndex=3, prevLogTerm=1, entries=[E[a=1, b=2], E[]], leaderCommit=0]";
    SpaceTimeDiagram raft = Display.diagram(
        two().role(1, "a", "leader", 2).message(2, 3, "a", "b", append).build());
    assertThat(raft.svg()).contains("AppendEntries(term 2, prev 3/1, 2 entries)", "leader, term 2");
    assertThat(raft.svg() + raft.text()).doesNotContain("epoch");
    assertThat(Display.diagram(two().role(1, "a", "leader", 0).build()).svg())
        .doesNotContain("epoch");
  }

  @Test
  @DisplayName("A put is acknowledged, whatever the value was before, and a get may find nothing")
  void outcomes() {
    Trace trace = two()
        .clients("alice")
        .call(1, 3, "alice", 1, "Put[key=toy, value=owl]", true, Outcome.ok("bear"))
        .message(2, 3, "b", "alice", "Done[sequence=1, result=bear]")
        .call(4, 5, "alice", 2, "Get[key=hat]", true, Outcome.ok(null))
        .call(6, 7, "alice", 3, "Append[key=toy, value=s]", true, Outcome.ok("owl"))
        .call(8, 9, "alice", 4, "Delete[key=toy]", true, Outcome.ok("owls"))
        .build();
    assertThat(TraceViewer.html(trace, "")).contains("[1] acknowledged", "[2] nothing found");
    SpaceTimeDiagram diagram = Display.diagram(trace);
    assertThat(diagram.svg()).contains(">acknowledged<", ">nothing found<").doesNotContain("bear");
    assertThat(diagram.text()).doesNotContain("ok(");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      400 ms to 400 ms longer (from a to b)          | 400 ms, a → b
      1 ms to 11 ms longer                           | 1 ms to 11 ms longer
      100 % of all messages (of type Ack from a to b) | every Ack, a → b
      100 % of all messages (of type Ack)            | every Ack
      100 % of all messages (to b)                   | every message to b
      25 % of all messages (of type Ack)             | 25 % of all messages (Ack)
      """)
  @DisplayName("A fault is described in few words")
  void faults(String detail, String words) {
    assertThat(
            Display.diagram(two().fault(1, 2, FaultKind.LOSS, detail).build()).svg())
        .contains(">loss: " + words + "<");
  }

  @Test
  @DisplayName(
      "A lease is one band while it is renewed, by the node's clock, until it ends or the node crashes")
  void leases() {
    Trace trace = two()
        .note(10, "a", "lease for 100 ms")
        .note(60, "a", "lease for 100 ms")
        .note(200, "a", "lease for 1 s")
        .fault(300, -1, FaultKind.CRASH, "a", "a")
        .note(400, "b", "lease for 100 ms")
        .fault(450, -1, FaultKind.DRIFT, "b 0.5 times as fast", "b")
        .note(600, "b", "lease for 100 ms")
        .note(750, "b", "lease ends")
        .build();
    assertThat(Leases.of(trace))
        .containsExactlyInAnyOrder(
            band("a", 10, 160), band("a", 200, 300), band("b", 400, 550), band("b", 600, 750));
    assertThat(Display.diagram(trace).svg())
        .contains(">lease begins<", ">lease ends<")
        .doesNotContain("lease for");
    assertThat(story.band("b", ofMillis(2), ofMillis(50), "lock").svg())
        .contains(">lock begins<", ">lock continues<");
  }

  @Test
  @DisplayName(
      "Time is not called idle while a message is on its way, and a call from before has its label")
  void notIdle() {
    Trace trace = two()
        .clients("alice")
        .call(0.5, 901, "alice", 1, "Get[key=toy]", true, Outcome.ok("bear"))
        .message(1, 2, "a", "b", new Tell())
        .message(2, 3, "b", "a", new Aside())
        .message(4, 900, "a", "b", new Late())
        .build();
    assertThat(Display.diagram(trace).between(ofMillis(1), ofMillis(901)).svg())
        .contains(">896 ms<", ">Get(toy)<");
  }

  private static Band band(String node, int from, int to) {
    return new Band(node, TraceBuilder.at(from), TraceBuilder.at(to), "lease");
  }

  @Test
  @DisplayName("A message to a node that had not started is not shown as still on its way")
  void early() {
    List<TraceEvent> events = List.of(
        new TraceEvent.Joined(0, "b", false),
        new TraceEvent.Sent(1, 1, "a", "b", new Tell()),
        new TraceEvent.Started(1, "b", 1, false));
    assertThat(Display.diagram(new Trace(1, events, 0)).svg())
        .contains("1 message sent before the receiver started")
        .doesNotContain("still on its way");
  }
}
